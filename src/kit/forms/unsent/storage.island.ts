// The browser's copies of what is typed and not saved. Each is read only on a page that was drawn for its author.
import { parseTyping, typingField } from '../../http/unsent/names.ts';

export interface Copy<Content> {
  readonly id: string;
  readonly author: string;
  readonly kind: 'form' | 'cells';
  readonly at: number;
  readonly content: Content;
}

type CopyName = Pick<Copy<unknown>, 'id' | 'author'>;

const prefix = 'totem-unsent.';
const hourMs = 3_600_000;
const weekMs = 7 * 24 * hourMs;

export const signOutForm = 'form[action="/sortie"], form[action="/en/sortie"]';

export function typingInput(form: ParentNode | null): HTMLInputElement | null {
  return form?.querySelector(`input[name=${typingField}]`) ?? null;
}

/** Empty if nobody is signed in. */
export function signedInAuthor(): string {
  return document.querySelector<HTMLElement>(signOutForm)?.dataset['author'] ?? '';
}

export function formAuthor(form: HTMLFormElement): string {
  return parseTyping(typingInput(form)?.value).author || signedInAuthor();
}

/** `randomUUID` needs HTTPS. */
export function randomId(): string {
  const bytes = [...crypto.getRandomValues(new Uint8Array(8))];
  return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Nothing tells two visitors apart, so a visitor's copy stays in its tab. */
function storageOf(author: string): Storage {
  return author === '' ? sessionStorage : localStorage;
}

/** Storage may be full, forbidden or damaged. The page then works without it, and still warns before it is left. */
function attempt<Value>(work: () => Value): Value | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

export function writeCopy<Content>(copy: Omit<Copy<Content>, 'at'>): void {
  attempt(() =>
    storageOf(copy.author).setItem(prefix + copy.id, JSON.stringify({ ...copy, at: Date.now() })),
  );
}

export function removeCopy({ id, author }: CopyName): void {
  attempt(() => storageOf(author).removeItem(prefix + id));
}

function copiesIn<Content>(storage: Storage): Copy<Content>[] {
  return Object.keys(storage)
    .filter((key) => key.startsWith(prefix))
    .flatMap((key) => attempt((): Copy<Content> => JSON.parse(storage.getItem(key) ?? '')) ?? []);
}

function allCopies<Content>(): Copy<Content>[] {
  return attempt(() => [localStorage, sessionStorage].flatMap(copiesIn<Content>)) ?? [];
}

/** Of every author, the oldest first. Those that have expired are deleted. */
export function readCopies<Content>(kind: Copy<Content>['kind']): Copy<Content>[] {
  const recent: Copy<Content>[] = [];
  for (const copy of allCopies<Content>()) {
    if (Date.now() - copy.at > (copy.author === '' ? hourMs : weekMs)) removeCopy(copy);
    else if (copy.kind === kind) recent.push(copy);
  }
  return recent.sort((a, b) => a.at - b.at);
}

export function removeCopiesOf(author: string): void {
  for (const copy of allCopies()) if (copy.author === author) removeCopy(copy);
}
