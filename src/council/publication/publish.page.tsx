import { currentCheckpoint, withCheckpoint } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { letterheadOf } from '#people/public.ts';
import { recordPermissions } from '../core/permissions.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import { recordRefusals } from '../minutes/messages.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { ActToPublish } from './authors.rules.ts';
import { extractCheckpoint } from './checkpoint.queries.ts';
import { storeCorrectedExtracts } from './corrected-extract.actions.ts';
import { type HeldRecord, readExtractDetails } from './extract.queries.ts';
import { lacksOf } from './extract.rules.ts';
import { Lacks } from './lacks.component.tsx';
import { deadlineWords } from './messages.ts';
import {
  authoredActs,
  type PublicationAnswers,
  publicationContent,
  publicationFields,
} from './publication-fields.component.tsx';
import { type PreparedExtract, type PublicationRefusal, publishAct } from './publish.actions.ts';
import { findPublicity, readPublishedExtract } from './queries.ts';
import { extractContent, registerExtract } from './register.component.ts';
import { preparingRefusals, preparingWords } from './register.messages.ts';
import { PublicityStamp, PublishedFile } from './stamp.component.tsx';
import { extractsPath } from './text.rules.ts';
import { recordTransmission } from './transmission.actions.ts';

const transmissionForm = fieldForm({
  load: async (visit) => {
    const act = await ownAct(visit);
    return { act, publicity: await findPublicity(visit.ctx, act.id) };
  },
  // The action checks the dates.
  fields: {
    sentOn: ask.day(deadlineWords.sentOn).asText(),
    receivedOn: ask.day(deadlineWords.receivedOn).optional().asText(),
    receipt: ask.text(deadlineWords.receipt, { hint: deadlineWords.receiptHint }).optional().asText(),
    rank: ask.hidden().map((text) => (/^\d{1,4}$/.test(text) ? Number(text) : 0)),
  },
  form: ({ lang }, { act, publicity: { transmissions, sentOn, receivedOn, receipt } }) => {
    const w = inLang(deadlineWords, lang);
    return {
      path: `${addressOf(act)}/transmission`,
      intro: w.transmitHint,
      hidden: { rank: String(transmissions) },
      values: { sentOn, receivedOn, receipt },
      button: { label: w.recordTransmission, kind: 'secondary' },
    };
  },
  act: ({ ctx, viewer }, { act }, { values, once }) =>
    recordTransmission(ctx, viewer, { ...values, slug: act.slug, once }),
  refusals: recordRefusals,
  back: (_visit, { act }) => addressOf(act),
});

export const publicationRefusals = { ...recordRefusals, ...preparingRefusals };

export async function prepareExtract(
  { ctx, site }: Visit,
  act: Deliberation,
  held?: HeldRecord,
): Promise<PreparedExtract> {
  const checkpoint = (await extractCheckpoint(ctx, act.id)) ?? (await currentCheckpoint(ctx));
  const letterhead = await letterheadOf(ctx, act.assembly.organisationId);
  const details = await readExtractDetails(ctx, act, held);
  const content = { fr: extractContent('fr', act, details), en: extractContent('en', act, details) };
  return {
    details,
    content,
    draw: (lang, publicity) => {
      const document = registerExtract(lang, act, publicity, details, content[lang]);
      return renderPdf(withCheckpoint(document, checkpoint, site.publicUrl), letterhead);
    },
  };
}

/** Publishes each act in its own transaction: after a crash, the same button publishes the rest. */
export async function publishExtracts(
  visit: Visit,
  acts: readonly ActToPublish[],
  { values, once }: Submitted<PublicationAnswers>,
  held?: HeldRecord,
): Promise<Result<null, PublicationRefusal>> {
  for (const { act, author, capacity, textVersion } of authoredActs(acts, values)) {
    const given = { slug: act.slug, author, capacity, textVersion, once: held ? `${once}/${act.id}` : once };
    const done = await publishAct(visit.ctx, visit.viewer, given, (one) => prepareExtract(visit, one, held));
    if (!done.ok) return done;
  }
  return ok(null);
}

export function issueCorrectedExtracts(visit: Visit, sittingSlug: string): Promise<void> {
  return storeCorrectedExtracts(visit.ctx, visit.viewer, sittingSlug, (act, held) =>
    prepareExtract(visit, act, held),
  );
}

const publicationForm = fieldForm({
  load: async (visit) => {
    const act = await ownAct(visit);
    return { act, details: await readExtractDetails(visit.ctx, act) };
  },
  fields: (visit, one) => publicationFields(visit, [one]),
  form: (visit, one) => ({
    ...publicationContent([one]),
    path: `${addressOf(one.act)}/publication`,
    intro: deadlineWords.publishHint[visit.lang],
    button: deadlineWords.publish[visit.lang],
  }),
  act: (visit, one, sent) => publishExtracts(visit, [one], sent),
  refusals: publicationRefusals,
  back: (_visit, { act }) => addressOf(act),
});

/** POST …/publicite/transmission: sent to the préfecture, received there. */
export const postTransmission: Screen = transmissionForm.postOn(showPublicity);

/** POST …/publicite/publication: put online now, under this author. */
export const postPublication: Screen = publicationForm.postOn(showPublicity);

function addressOf(act: Pick<Deliberation, 'slug'>): string {
  return `/conseil/deliberations/${act.slug}/publicite`;
}

async function ownAct(visit: Visit): Promise<Deliberation> {
  const act = await readDeliberation(visit.ctx, visit.params['slug'] ?? '');
  if (!act || act.standing === 'historical') throw new Stop('NOT_FOUND');
  if (!may(visit.viewer, recordPermissions, 'act.transmit', act.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  return act;
}

/** GET /conseil/deliberations/:slug/publicite: what is recorded, and the two forms of the secretariat of that assembly. */
export async function showPublicity(from: Visit): Promise<Response> {
  const act = await ownAct(from);
  const visit = { ...from, path: addressOf(act) };
  const { lang } = visit;
  const w = inLang(deadlineWords, lang);
  const publicity = await findPublicity(visit.ctx, act.id);
  const file = await readPublishedExtract(visit.ctx, act.id, lang);
  const details = await readExtractDetails(visit.ctx, act);
  const p = inLang(preparingWords, lang);
  return page(visit, {
    title: w.publicity,
    crumbs: [
      { path: '/conseil/deliberations', label: w.deliberations },
      { path: `/conseil/deliberations/${act.slug}`, label: act.title[lang] },
    ],
    heading: { kicker: act.title[lang], lead: w.publicityLead },
    actions: [
      { path: `/conseil/deliberations/${act.slug}/extrait`, label: p.checkExtract },
      act.sitting !== null && { path: extractsPath(act.sitting.slug), label: p.extracts },
    ],
    body: (
      <>
        {act.standing === 'rehearsal' && <Notice kind="info" text={w.rehearsal} />}
        <PublicityStamp visit={visit} publicity={publicity} />
        {file !== null && <PublishedFile visit={visit} slug={act.slug} file={file} />}
        {publicity.publishedAt === null && (
          <section class="panel" aria-labelledby="publication">
            <h2 class="panel-title" id="publication">
              {w.publishTitle}
            </h2>
            {details && lacksOf(act, details).length > 0 && <h3>{p.lacking}</h3>}
            {details && <Lacks visit={visit} act={act} details={details} />}
            <publicationForm.Form visit={visit} thing={{ act, details }} />
          </section>
        )}
        <section class="panel" aria-labelledby="transmission">
          <h2 class="panel-title" id="transmission">
            {w.transmitTitle}
          </h2>
          <transmissionForm.Form visit={visit} thing={{ act, publicity }} />
        </section>
      </>
    ),
  });
}
