import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { SimilarNames } from '../conflicts/similar-names.component.tsx';
import { ConflictTable } from '../conflicts/table.component.tsx';
import { reviewsPath } from '../model/call.rules.ts';
import { type Conflict, type Jury, jurorName, seatedJurors } from '../model/jury.rules.ts';
import { juryWords } from '../panels/messages.ts';
import { setupWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly jury: Jury;
  /** Keeps the conflicts of one application. */
  readonly applicationId?: string;
  readonly action?: (conflict: Conflict, juror: string) => ComponentChildren;
}

export function Conflicts({ visit, jury, applicationId, action }: Props): VNode {
  const { lang } = visit;
  const w = inLang(setupWords, lang);
  const names = new Map(seatedJurors(jury).map((one) => [one.id, jurorName(one)]));
  const shown = jury.applications.filter((one) => applicationId === undefined || one.id === applicationId);
  const titles = new Map(shown.map((one) => [one.id, one.title]));
  return (
    <section>
      <h2>{w.conflicts}</h2>
      <SimilarNames
        lang={lang}
        jurors={seatedJurors(jury)}
        applications={shown.map(({ id, identity }) => ({ id, names: identity.names }))}
        hasConflict={(juror, id) =>
          jury.conflicts.some((one) => one.jurorId === juror && one.applicationId === id)
        }
      />
      <ConflictTable
        lang={lang}
        empty={w.noConflict}
        rows={jury.conflicts.filter((one) => names.has(one.jurorId) && titles.has(one.applicationId))}
        jurorHead={juryWords.juror[lang]}
        juror={(one) => names.get(one.jurorId)}
        application={
          !applicationId &&
          ((one) => (
            <a href={visit.href(reviewsPath(jury.call, one.applicationId))}>
              {titles.get(one.applicationId)}
            </a>
          ))
        }
        origin={(one) => w[one.origin]}
        action={action && ((one) => action(one, names.get(one.jurorId) ?? ''))}
      />
    </section>
  );
}
