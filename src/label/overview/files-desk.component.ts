// Candidatures, for the desk that every kind of call shares.
import type { AnsweredCall, Completeness, Desk, NotedApplication, NoteStore } from '#intake/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { TeamConflicts } from '../candidature/candidatures/membership.queries.ts';
import type { FileNow } from '../candidature/candidatures/progress.queries.ts';
import { mayInstruct, officePermissions } from '../core/office.permissions.ts';
import { juryResultsFor } from '../examination/scoring/ranks.queries.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import { typedAnswers } from './answers.queries.ts';

const stepEvents = { completude: 'completeness_accepted', demande: 'round_opened' } as const;

/** The check is a step of the state table, and names the contact. */
function completenessOf({ state, contactId }: FileNow): Completeness | null {
  if (state === 'filed') return 'unchecked';
  if (state === 'to_complete') return 'incomplete';
  return contactId === null ? null : 'complete';
}

export async function labelDesk(visit: Visit, conflicts: TeamConflicts): Promise<Desk<FileNow>> {
  const { ctx, lang, viewer } = visit;
  const mayRead = (file: FileNow): boolean => !conflicts.has(file.slug);
  const { filed, calls } = await typedAnswers(ctx);
  const answered = [...calls].map(
    ([slug, { name, versions }]): AnsweredCall<FileNow> => ({
      title: name[lang],
      source: {
        idPrefix: `reponse-${slug}`,
        versions: [...versions].sort(([a], [b]) => a - b).map(([, asked]) => asked),
        of: (file) => {
          const own = mayRead(file) ? filed.get(file.id) : undefined;
          const questionnaire = own?.call === slug && versions.get(own.version);
          return own && questionnaire ? { questionnaire, answers: own.answers } : null;
        },
      },
    }),
  );
  return {
    mayRead,
    mayExamine: (one, file) => mayInstruct(one) && mayRead(file),
    takes: (step, file) => eventsFor('programme_office', file.state).includes(stepEvents[step]),
    applicant: (file) => file.carrier || null,
    calls: answered,
    jury: mayWithAny(viewer, officePermissions, 'jury.keep') ? await juryResultsFor(ctx, viewer) : null,
    completeness: completenessOf,
  };
}

export function notedCandidature({ id, slug, title }: FileNow, lang: Lang): NotedApplication {
  const store: NoteStore = {
    table: 'label.office_note',
    ownerColumn: 'candidature_id',
    subject: 'label/note',
  };
  return { store, id, title: title[lang], path: `/instruction/${slug}` };
}
