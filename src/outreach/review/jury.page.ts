// Calls that give a place, as the shared jury sees them.

import { pieceStream } from '#evidence/public.ts';
import { colleagueWords, deskWarnings, letterRefusals, templateFaults } from '#intake/parts.tsx';
import { closingSentence, offeredTemplates, storedCompleteness } from '#intake/public.ts';
import type { CallKind, Deciding, Standing } from '#jury/public.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { found } from '#kit/http/stop.ts';
import type { Held } from '../applications/actions.ts';
import { jurorAnswers, jurorFiles, lastCorrection } from '../applications/answers.component.tsx';
import { repeatedApplications } from '../applications/company.queries.ts';
import { juryCallOf, openRequests } from '../applications/queries.ts';
import { type ApplicationState, inState } from '../calls/application.rules.ts';
import { applicationPath, juryKind, phaseOf } from '../calls/call.rules.ts';
import { toApplicants } from '../calls/mailed.component.ts';
import { callById, filedApplications, findApplication, findCall, listCalls } from '../calls/queries.ts';
import { type AddActor, decideApplications, mailShortlisted } from '../winners/actions.ts';
import { winnerRefusals, winnerWords } from '../winners/messages.ts';
import { decisionText, type MailChoices, MailPreview, mailFields } from './decision-mail.page.tsx';
import { decisionNotices } from './decision-notices.component.tsx';

const outcomes: Readonly<Partial<Record<ApplicationState, Standing['outcome']>>> = {
  chosen: 'chosen',
  refused: 'refused',
  renounced: 'released',
};

async function held(ctx: Ctx, id: string): Promise<Held> {
  const application = found(await findApplication(ctx, id));
  return { application, call: found(await callById(ctx, application.callId)) };
}

export const placeCalls = (addActor: AddActor): CallKind => ({
  key: juryKind,
  calls: async (ctx) => (await listCalls(ctx)).filter((one) => one.state !== 'draft').map(juryCallOf),
  show: async (visit, id, filePath) => {
    const { call, application } = await held(visit.ctx, id);
    return jurorAnswers(visit, call, application, filePath);
  },
  changes: async (visit, id) => {
    const { call, application } = await held(visit.ctx, id);
    return lastCorrection(visit, call, application, 'juror');
  },
  file: async (ctx, id, fileId) => {
    const { call, application } = await held(ctx, id);
    const piece = (await jurorFiles(ctx, call, application)).find((one) => one.id === fileId);
    return piece ? pieceStream(ctx, piece) : null;
  },
  mailShortlisted,
  countApplicants: async (visit, { slug }, ids) => {
    const all = await filedApplications(visit.ctx, found(await findCall(visit.ctx, slug)));
    const wanted = new Set(ids);
    return (
      await toApplicants(
        visit,
        all.filter((one) => wanted.has(one.id)),
      )
    ).to;
  },
  deciding: async (visit, { slug }): Promise<Deciding<MailChoices>> => {
    const { ctx, lang } = visit;
    const call = found(await findCall(ctx, slug));
    const all = await filedApplications(ctx, call);
    const byId = new Map(all.map((one) => [one.id, one]));
    return {
      limit: { unit: 'places', left: BigInt(call.places - inState(all, 'chosen').length) },
      standing: (id) => {
        const { state, changedAt } = found(byId.get(id));
        const corrections = [{ path: applicationPath(call, id), label: winnerWords.correct[lang] }];
        return {
          outcome: outcomes[state],
          version: changedAt.toISOString(),
          ...(outcomes[state] && { corrections }),
        };
      },
      check: async (rows) => {
        const completeness = await storedCompleteness(ctx);
        const asked = Map.groupBy(await openRequests(ctx, [call.id]), (one) => one.applicationId);
        const repeated = await repeatedApplications(ctx, all);
        const warningsOf = (id: string): string[] => [
          ...deskWarnings(completeness(found(byId.get(id))), asked.get(id)?.length ?? 0, lang),
          ...(repeated.has(id) ? [colleagueWords.sameCompany[lang]] : []),
        ];
        return new Map(rows.map(({ id }) => [id, { warnings: warningsOf(id) }]));
      },
      stillOpen: phaseOf(call, ctx.now()) === 'open' ? closingSentence(call, lang) : null,
      notices: decisionNotices(visit, call, inState(all, 'chosen').length),
      refusals: { ...winnerRefusals, ...letterRefusals },
      fields: mailFields(await offeredTemplates(ctx, visit)),
      preview: async (round) => {
        const choices = round.sent.values;
        const faults = templateFaults(choices);
        if (faults.length > 0) return refuse(...faults);
        const text = await decisionText(visit, call, choices);
        const view = MailPreview({ lang, round, applications: byId, text });
        return ok({ view, version: JSON.stringify(choices) });
      },
      decide: async (joined, round) => {
        const text = await decisionText(joined, call, round.sent.values);
        return decideApplications(actionContextOf(joined), call, round, addActor, text);
      },
    };
  },
});
