import type { Lang } from '#kit/base/i18n.ts';
import type { TextPublication } from '../../model/deposit-content.rules.ts';
import type { LetterPromise } from './letter.rules.ts';

/** What an outsider types to sign: who they are, what they say, and what they promise if they promise something. */
export interface LetterDraft {
  readonly structureName: string;
  readonly capacity: string;
  readonly signatoryName: string;
  readonly body: string;
  readonly promise: LetterPromise | null;
  readonly publication: TextPublication;
  readonly fileSha256?: string;
}

/** The longest letter, in characters: about eight pages. */
export const letterBodyMax = 20_000;

/** The team's invitation: who is asked, where the link goes, in which language. */
export interface InvitationDraft {
  readonly structure: string;
  readonly email: string;
  readonly lang: Lang;
  /** The slug of a profile in the directory. */
  readonly actor: string | null;
}
