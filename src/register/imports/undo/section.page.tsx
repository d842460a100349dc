import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { ActorLink } from '#register/actors/core/actor-link.component.tsx';
import { importWords } from '#register/actors/sources/messages.ts';
import { undoForm } from '../detail-forms.page.ts';
import { importsPath } from '../layout.page.tsx';
import type { ImportNow } from '../queries.ts';
import { importRefusals, importStepsWords } from '../steps.messages.ts';
import { versionWords } from '../versions/messages.ts';
import { type UndoBlockers, undoBlockers } from './blockers.queries.ts';

/** The form that undoes an import, or the later work to undo first. */
export async function undoSection(visit: Visit, one: ImportNow): Promise<VNode> {
  const blockers = await undoBlockers(visit.ctx.db, one.id);
  if (blockers === null) return <undoForm.Form visit={visit} thing={one} />;
  return (
    <section class="stack" aria-labelledby="undo">
      <h2 id="undo">{importStepsWords.undoTitle[visit.lang]}</h2>
      <LaterWork visit={visit} blockers={blockers} />
    </section>
  );
}

export function LaterWork({ visit, blockers }: { visit: Visit; blockers: UndoBlockers }): VNode {
  const { lang } = visit;
  const w = inLang(importStepsWords, lang);
  const colon = lang === 'fr' ? ' : ' : ': ';
  return (
    <Notice kind="warning" text={importRefusals.DECISIONS_REST_ON_IT[lang]}>
      <ul>
        {blockers.imports.map(({ id, number, fileName, actorCount }) => {
          const title = importWords.number[lang](number);
          return (
            <li key={id}>
              {fileName === null ? (
                title
              ) : (
                <a href={visit.href(`${importsPath}/${id}`)}>
                  {title} (<bdi>{fileName}</bdi>)
                </a>
              )}
              {colon}
              {actorCount > 0 ? w.laterImport(actorCount) : versionWords.later[lang]}
            </li>
          );
        })}
        {blockers.actors.map(({ code, slug, name }) => (
          <li key={`${code} ${slug}`}>
            <ActorLink visit={visit} actor={{ slug, name }} />
            {colon}
            {w[code]}
            {code === 'LATER_IMPORT' && ` (${w.archiveFirst})`}
          </li>
        ))}
        {blockers.moreActors > 0 && <li>{w.moreChanges(blockers.moreActors)}</li>}
      </ul>
    </Notice>
  );
}
