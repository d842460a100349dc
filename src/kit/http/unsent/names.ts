// What the server and the browser agree on, about answers that are typed and not stored yet.

/** The hidden field that holds a `Typing`, as `<author>.<id>`. Actions never see it. */
export const typingField = '_typing';

/** Lists the ids that were last stored or discarded, so that the browser deletes its copies of them. */
export const settledCookie = 'totem_settled';

export const discardPath = '/saisie/abandon';

/** Its value is the id of the kept form that the page must show. */
export const resumeParameter = 'reprise';

export interface Typing {
  /** Stands for the person or the personal link that the form was shown to. Empty if there is none. */
  readonly author: string;
  /** Follows one filling of a form through its previews, refusals and sign-ins. Empty at first. */
  readonly id: string;
}

export function parseTyping(text = ''): Typing {
  const [, author = '', id = ''] = /^(\w{0,16})\.(\w{0,16})$/.exec(text) ?? [];
  return { author, id };
}

/** By name, since a post that comes without a session is kept before its form is known. */
const secretNames = ['password', 'passkey', 'secretAccessKey', 'code'];

/** A secret is never kept, nor is a private key that was pasted in the wrong field. */
export function isSecret(name: string, text: string): boolean {
  return secretNames.includes(name) || /AGE-SECRET-KEY-|PRIVATE KEY-----/.test(text);
}
