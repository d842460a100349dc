import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { issuedBytes } from '#people/documents/actions.ts';
import { preparationWords } from '../agenda/messages.ts';
import { showPreparation } from '../agenda/preparation.page.tsx';
import { draftOf, preparationPath } from '../agenda/request.page.ts';
import { refusalsIn } from '../core/form.rules.ts';
import type { Draft } from '../model/draft.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { minutesRecord, settledMinutes } from './download.page.ts';
import { recordWords } from './messages.ts';
import { findMinutes } from './queries.ts';
import { checkDemoAccess } from './request.page.ts';
import { submitMinutes } from './submission.actions.ts';
import { submissionWords } from './submission.messages.ts';
import { readWaitingMinutes, type WaitingMinutes } from './submission.queries.ts';

interface Proposal {
  readonly draft: Draft;
  readonly waiting: WaitingMinutes;
}

const submissionForm = declareForm({
  load: async (visit): Promise<Proposal> => {
    const draft = await draftOf(visit);
    const slug = (await visit.form()).text('minutes');
    const all = await readWaitingMinutes(visit.ctx.db, draft);
    return { draft, waiting: found(all.find((one) => one.slug === slug)) };
  },
  form: ({ lang }, { draft, waiting }) => ({
    path: preparationPath(draft.slug, '/proces-verbal'),
    hidden: { minutes: waiting.slug },
    button: {
      label: submissionWords[waiting.itemId === null ? 'submit' : 'replace'][lang],
      kind: 'secondary',
    },
  }),
  act: async (visit, { draft, waiting }, { once }) => {
    const version = found(waiting.version);
    const minutes = await findMinutes(visit.ctx, waiting);
    await checkDemoAccess(visit, minutes.record.sitting);
    const asked = { record: minutesRecord(waiting.id, version), lang: 'fr', format: 'pdf' } as const;
    const pdf = await issuedBytes(visit.ctx, settledMinutes, asked);
    return submitMinutes(visit.ctx, visit.viewer, {
      slug: draft.slug,
      sittingId: waiting.id,
      version,
      pdf,
      once,
    });
  },
  refusals: refusalsIn(preparationWords),
  back: (_visit, { draft }) => preparationPath(draft.slug, '#ordre-du-jour'),
});

/** On an agenda being prepared: the minutes that wait for approval. Of those not yet settled, only the latest. */
export async function minutesProposals(visit: Visit, draft: Draft): Promise<VNode[]> {
  const w = inLang(submissionWords, visit.lang);
  const all = await readWaitingMinutes(visit.ctx.db, draft);
  return all.flatMap((waiting) => {
    const day = formatDay(waiting.heldAt, visit.lang);
    if (waiting.version === null)
      return waiting !== all.at(-1) ? (
        []
      ) : (
        <Notice key={waiting.id} kind="info" text={w.unsettled(day)}>
          <p>
            <a href={visit.href(addressOf(waiting, '/proces-verbal'))}>
              {recordWords.draftMinutes[visit.lang]}
            </a>
          </p>
        </Notice>
      );
    if (waiting.submitted === waiting.version) return [];
    return (
      <Notice key={waiting.id} kind="info" text={waiting.itemId === null ? w.proposed(day) : w.newer(day)}>
        <submissionForm.Form visit={visit} thing={{ draft, waiting }} about={day} />
      </Notice>
    );
  });
}

/** POST …/preparation/proces-verbal: `minutes` is the slug of the earlier sitting. */
export const postSubmission: Screen = submissionForm.postOn((visit) =>
  showPreparation(visit, minutesProposals),
);
