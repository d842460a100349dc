import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { contactRefusals } from '#register/community/contacts/messages.ts';
import { comparison } from '#register/for-companies/survey/comparison.component.tsx';
import { correction } from '#register/for-companies/survey/correction.page.ts';
import { decideAnswers, undoDecision, versionOf } from '#register/for-companies/survey/decisions.actions.ts';
import { answerWords, surveyRefusals } from '#register/for-companies/survey/messages.ts';
import {
  type Answer,
  countWaitingAnswers,
  findDecision,
  readAnswers,
  readCampaigns,
  waitingAnswerCount,
} from '#register/for-companies/survey/queries.ts';
import { type Campaign, figureFields } from '#register/for-companies/survey/questions.rules.ts';
import type { Decided, Done } from './actions.ts';
import { inboxRefusals, originNames } from './messages.ts';
import { keptCells, type Origin, placeName, unlessRepeated } from './origin.page.ts';

interface Row {
  readonly campaign: Campaign;
  readonly answer: Answer;
}

interface Receipt {
  readonly campaignId: string;
  readonly id: string;
}

async function decide(
  visit: Visit,
  rows: readonly [Row, ...Row[]],
  verdict: 'accepted' | 'refused',
  once: string,
): Done<Decided<Receipt>> {
  const campaignId = rows[0].campaign.id;
  const chosen = rows.map((row) => row.answer);
  const ids = new Set(chosen.map((one) => one.id));
  const done = await decideAnswers(visit, { campaignId, verdict, ids, seen: versionOf(chosen), once });
  return done.ok ? ok({ receipt: { campaignId, id: done.value } }) : done;
}

async function loadCorrection(
  visit: Visit,
  { campaign, answer }: Row,
): Promise<Awaited<ReturnType<typeof correction.load>>> {
  return correction.load({ ...visit, params: { id: campaign.id, answer: answer.id } });
}

export const answers: Origin<Row, Receipt> = {
  id: 'enquetes',
  area: 'surveys',
  refusals: { ...inboxRefusals, ...contactRefusals, ...surveyRefusals },
  count: waitingAnswerCount,
  rows: async (ctx) => {
    const counts = await countWaitingAnswers(ctx);
    const rows: Row[] = [];
    for (const campaign of counts.size > 0 ? await readCampaigns(ctx) : [])
      for (const answer of counts.has(campaign.id) ? await readAnswers(ctx, campaign.id) : [])
        if (answer.state === 'waiting' && answer.isListed) rows.push({ campaign, answer });
    return rows;
  },
  item: ({ campaign, answer }) => ({
    id: answer.id,
    name: answer.actorName,
    subject: campaign.title,
    from: answer.name,
    day: civilDay(answer.at),
  }),
  version: (row) => versionOf([row.answer]),
  groupOf: (row) => row.campaign.id,
  show: async (visit, { campaign, answer }) => {
    const w = inLang(answerWords, visit.lang);
    const { tables, jumps, newer } = await comparison(visit, campaign, [answer]);
    return {
      slug: answer.slug,
      effect: w.decideLead,
      warnings: [jumps.length > 0 && w.jumps(jumps.join(', ')), newer],
      more: tables[0],
    };
  },
  options: async (visit, rows) => {
    const jumps: string[] = [];
    const newer: (string | false)[] = [];
    for (const [campaign, own] of Map.groupBy(rows, (row) => row.campaign)) {
      const compared = await comparison(
        visit,
        campaign,
        own.map((row) => row.answer),
      );
      jumps.push(...compared.jumps);
      newer.push(compared.newer);
    }
    return { warnings: [jumps.length > 0 && answerWords.jumps[visit.lang](jumps.join(', ')), ...newer] };
  },
  amend: async (visit, row) => {
    const { questions, saved } = correction.page(visit, await loadCorrection(visit, row));
    return { questions, values: saved };
  },
  accept: async (visit, rows, { amended: form, once }) => {
    if (!form) return decide(visit, rows, 'accepted', once);
    const corrected = await correction.act(visit, await loadCorrection(visit, rows[0]), {
      form,
      files: [],
      once,
    });
    return corrected.ok ? decide(visit, [await loadCorrection(visit, rows[0])], 'accepted', once) : corrected;
  },
  refuse: (visit, rows, { once }) => decide(visit, rows, 'refused', once),
  undo: async (visit, { campaignId, id }) => {
    const decision = await findDecision(visit.ctx, campaignId, id);
    if (!decision) return refuse('NOTHING_TO_UNDO');
    const done = await undoDecision(visit, campaignId, id);
    if (!done.ok) return unlessRepeated(done);
    const campaign = found((await readCampaigns(visit.ctx)).find((one) => one.id === campaignId));
    const names = new Map(
      (await readAnswers(visit.ctx, campaignId)).map((one) => [one.actorId, one.actorName]),
    );
    const labels = new Map(figureFields(campaign).map((field) => [field.key, field.label]));
    const figures = done.value.map(({ actorId, key }) =>
      placeName(names.get(actorId) ?? '…', key === 'logo' ? originNames.logos : labels.get(key)),
    );
    return ok({ kept: [...(await keptCells(visit, decision.changeId)), ...figures] });
  },
};
