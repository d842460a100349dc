import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { storedActors } from '#register/actors/fields/queries.ts';
import { roundKinds } from '#register/actors/figures/data/fact.rules.ts';
import { declaredStageKey, type Stage, stages } from '#register/actors/figures/data/stage.rules.ts';
import type { Need } from '#register/actors/needs/need.rules.ts';
import { readNeeds } from '#register/actors/needs/queries.ts';
import { type CompanyVisit, companyPath } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { companyVisit } from '#register/community/companies/reader.queries.ts';
import { type OwnNeeds, saveOwnNeeds } from './actions.ts';
import { answersOf, needsTab } from './answers.rules.ts';
import { needsField } from './fields.component.ts';
import { needRefusals, needWords } from './messages.ts';

export interface NeedsPage {
  readonly visit: CompanyVisit;
  readonly needs: readonly Need[];
  readonly stage: Stage | null;
}

export async function loadNeedsPage(request: Visit): Promise<NeedsPage> {
  const visit = await companyVisit(request);
  const { ctx, company } = visit;
  const [stored] = await storedActors(ctx, { ids: [company.id] });
  return {
    visit,
    needs: (await readNeeds(ctx, [company.id])).get(company.id)?.needs ?? [],
    stage: stages.find((stage) => stage === stored?.values[declaredStageKey]) ?? null,
  };
}

export const ownNeedsForm: DeclaredForm<NeedsPage> = fieldForm({
  load: loadNeedsPage,
  fields: ask.group<OwnNeeds>({
    ...ask.section(needWords.question, { needs: needsField }),
    stage: ask.choice(needWords.stage, roundKinds, { among: stages, hint: needWords.stageHint }).optional(),
  }),
  form: ({ ctx, lang }, { visit, needs, stage }) => ({
    path: companyPath(visit.company, needsTab),
    intro: needWords.lead[lang],
    saved: { needs: answersOf(needs, civilDay(ctx.now())), stage },
    button: needWords.save[lang],
  }),
  act: (_, { visit }, sent) => saveOwnNeeds(visit, sent),
  refusals: needRefusals,
  back: (_, { visit }) => companyPath(visit.company, needsTab),
});

/** /mon-entreprise/besoins */
export function drawNeedsPage(frame: CompanyFrame, page: NeedsPage): Promise<Response> {
  const { visit } = page;
  const { ctx, lang, company } = visit;
  const w = inLang(needWords, lang);
  const isClosed = isClosedOn(company.activeUntil, civilDay(ctx.now()));
  return frame(visit, {
    title: w.title,
    body: (
      <section class="stack" aria-labelledby="own-needs">
        <h2 id="own-needs">{w.title}</h2>
        {(isClosed || company.isTeamOnly) && <Notice kind="info" text={isClosed ? w.closed : w.notPublic} />}
        <ownNeedsForm.Form visit={visit} thing={page} />
      </section>
    ),
  });
}
