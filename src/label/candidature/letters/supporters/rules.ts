// Who supports a candidature, and who may be named in public.
import { isSameOrganisation } from '#register/public.ts';

export interface Organisation {
  readonly structureName: string;
  /** Of its profile in the directory, or of the one that absorbed it. */
  readonly actorSlug: string | null;
  readonly invitationId?: string;
  /** The name in the request, which the letter may have changed. */
  readonly askedName?: string;
  /** By request: whether the team said that it is the same organisation's. */
  readonly sameAs?: Readonly<Record<string, boolean>>;
}

export function teamAnswer(a: Organisation, b: Organisation): boolean | undefined {
  return a.sameAs?.[b.invitationId ?? ''];
}

/** The team's answer comes first. Two profiles of the directory are two organisations, even under one name. */
export function isSameSupporter(a: Organisation, b: Organisation): boolean {
  return (
    teamAnswer(a, b) ??
    (a.actorSlug && b.actorSlug
      ? a.actorSlug === b.actorSlug
      : isSameOrganisation(a.structureName, b.structureName))
  );
}

/**
 * `listed`: its name and logo may be shown. `with_text`: its signatory published the text, which names it once the application is
 * public. `refused`: its signatory said no, or either side hid it. `unknown`: nobody recorded an answer.
 */
export type Consent = 'listed' | 'with_text' | 'refused' | 'unknown';

export interface ConsentRecords {
  readonly signatoryLists: boolean | null;
  readonly signatoryHides: boolean;
  readonly teamLists: boolean | null;
  readonly isTextPublished: boolean;
}

export function consentOf({
  signatoryLists,
  signatoryHides,
  teamLists,
  isTextPublished,
}: ConsentRecords): Consent {
  if (signatoryHides || teamLists === false) return 'refused';
  if (signatoryLists ?? teamLists) return 'listed';
  if (isTextPublished) return 'with_text';
  return signatoryLists === false ? 'refused' : 'unknown';
}

export interface SupportingLetter extends Organisation {
  readonly consent: Consent;
}

export interface NamedSupporter extends Organisation {
  readonly showsLogo: boolean;
  /** Those that came with an agreement. */
  readonly letters: readonly SupportingLetter[];
}

export interface Supporters {
  /** Of organisations, named or not. */
  readonly count: number;
  readonly letterCount: number;
  readonly named: readonly NamedSupporter[];
}

/** One group of letters for each supporter. */
export function groupedBySupporter<Letter extends Organisation>(signed: readonly Letter[]): Letter[][] {
  let groups: Letter[][] = [];
  for (const letter of signed) {
    const own = groups.filter((group) => group.some((one) => isSameSupporter(one, letter)));
    groups = [...groups.filter((group) => !own.includes(group)), [...own.flat(), letter]];
  }
  return groups;
}

export function byName(a: Organisation, b: Organisation): number {
  return a.structureName.localeCompare(b.structureName, 'fr', { numeric: true });
}

/** An organisation is named if one of its letters agrees, and none refuses. */
export function supportersOf(signed: readonly SupportingLetter[], isPublic: boolean): Supporters {
  const groups = groupedBySupporter(signed);
  const named = groups.flatMap((group) => {
    const letters = group.filter(
      ({ consent }) => consent === 'listed' || (consent === 'with_text' && isPublic),
    );
    const shown = letters.find(({ consent }) => consent === 'listed') ?? letters[0];
    if (!shown || group.some(({ consent }) => consent === 'refused')) return [];
    const { structureName, actorSlug, consent } = shown;
    return { structureName, actorSlug, showsLogo: consent === 'listed', letters };
  });
  named.sort(byName);
  return { count: groups.length, letterCount: signed.length, named };
}
