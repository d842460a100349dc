import type { Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { closingSentence } from '../closing/rules.ts';

/** One thing that differs between two versions. Null where a version does not have it. */
export interface Difference {
  readonly where: Said;
  readonly was: Said | null;
  readonly now: Said | null;
}

export interface NewVersion {
  readonly version: number;
  /** The last days of the previous version and of this one; null without a closing date. */
  readonly closedOn: string | null;
  readonly closesOn: string | null;
  /** Their closing hours, if they have one. */
  readonly closedAt?: string | null | undefined;
  readonly closesAt?: string | null | undefined;
  /** The new closing has already passed. */
  readonly hasPassed?: boolean;
  readonly reason: Said | null;
  /** The mail also goes to those who have filed, and whose application keeps its version. */
  readonly keepsFiled?: boolean;
}

const nothingToDo: Said = {
  fr: 'Si vous avez déjà déposé votre demande, vous n’avez rien à faire : elle garde sa version.',
  en: 'If you have already submitted your application, you do not need to do anything: it keeps its version.',
};

/** The mail that tells applicants of a new version of a call. */
export function versionMail(change: NewVersion): Said {
  const { version, reason, keepsFiled } = change;
  const filed = keepsFiled ? nothingToDo : null;
  const dates = closingChange(change);
  const lines = {
    fr: [dates?.fr, `La version ${version} de l’appel est publiée.`, reason?.fr, filed?.fr],
    en: [dates?.en, `Version ${version} of the call has been published.`, reason?.en, filed?.en],
  };
  return { fr: lines.fr.filter(Boolean).join('\n'), en: lines.en.filter(Boolean).join('\n') };
}

function closingChange(change: NewVersion): Said | null {
  const { closedOn, closesOn, closedAt = null, closesAt = null, hasPassed } = change;
  if (closesOn === closedOn && closesAt === closedAt) return null;
  if (closesAt !== null)
    return { fr: closingSentence(change, 'fr', hasPassed), en: closingSentence(change, 'en', hasPassed) };
  if (closesOn === null)
    return { fr: 'L’appel n’a plus de date de clôture.', en: 'The call no longer has a closing date.' };
  const [fr, en] = [formatPartialDate(closesOn, 'fr'), formatPartialDate(closesOn, 'en')];
  return closedOn !== null && closesOn >= closedOn
    ? {
        fr: `L’appel est prolongé jusqu’au ${fr} inclus.`,
        en: `The call is extended up to and including ${en}.`,
      }
    : { fr: `Le dernier jour de l’appel est le ${fr}.`, en: `The last day of the call is ${en}.` };
}
