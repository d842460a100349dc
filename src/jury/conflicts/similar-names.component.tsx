import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { compareOrganisations } from '#register/public.ts';
import { conflictTableWords } from './messages.ts';

interface Props {
  readonly lang: Lang;
  readonly jurors: readonly { id: string; name: string | null; organisation: string | null }[];
  readonly applications: readonly { id: string; names: readonly string[] }[];
  hasConflict(jurorId: string, applicationId: string): boolean;
}

/** A juror's organisation that may be an applicant bars nobody: the manager decides. */
export function SimilarNames({ lang, jurors, applications, hasConflict }: Props): VNode | null {
  const pairs = applications.flatMap(({ id, names }) =>
    jurors.flatMap(({ id: jurorId, name, organisation }) => {
      const similar = organisation && names.find((one) => compareOrganisations(one, organisation) === 'ask');
      return similar && !hasConflict(jurorId, id) ? `${name ?? ''} (${organisation}) / ${similar}` : [];
    }),
  );
  return pairs.length > 0 ? <Notice kind="warning" text={conflictTableWords.similar[lang](pairs)} /> : null;
}
