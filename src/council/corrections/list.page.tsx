import type { VNode } from 'preact';
import type { Piece } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { recordPermissions } from '../core/permissions.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import { extractPath } from '../deliberations/scdl/mapping.rules.ts';
import { mentionWords } from '../minutes/correction-phrases.rules.ts';
import { correctionTitle, lineCells } from '../minutes/corrections.rules.ts';
import { DocumentBlocks } from '../minutes/document-blocks.component.tsx';
import { seatName } from '../model/seat-names.rules.ts';
import {
  type Correction,
  deliberationSlugOf,
  type SittingNow,
  withAmendments,
} from '../model/sitting.rules.ts';
import { issueCorrectedExtracts } from '../publication/publish.page.tsx';
import { readPublishedExtract } from '../publication/queries.ts';
import { FilePrint } from '../publication/stamp.component.tsx';
import { correctionsPath, isCorrectable } from '../sittings/corrections.rules.ts';
import { itemHeading } from '../sittings/item.component.tsx';
import { withNames } from '../sittings/names.page.ts';
import type { SittingProps } from '../sittings/props.component.ts';
import { addressOf, sittingOf } from '../sittings/request.page.ts';
import { recordCorrectionSent } from './actions.ts';
import { isProclaimed } from './count.rules.ts';
import { correctionRefusals, correctionWords } from './messages.ts';
import { readSentDays } from './queries.ts';
import { clerkSitting } from './request.page.tsx';

const sentForm = declareForm({
  load: async (visit): Promise<{ sitting: SittingNow; correction: Correction }> => {
    const { sitting } = await clerkSitting(visit);
    const correction = sitting.corrections?.find((one) => String(one.number) === visit.params['number']);
    if (!correction?.published?.length) throw new Stop('NOT_FOUND');
    return { sitting, correction };
  },
  form: ({ lang }, { sitting, correction }) => ({
    path: `${correctionsPath(sitting.slug)}/transmissions/${correction.number}`,
    about: correctionTitle(correction, lang),
    questions: [{ kind: 'day', name: 'sentOn', label: correctionWords.sentOn[lang] }],
    button: { label: correctionWords.recordSent[lang], kind: 'secondary' },
  }),
  act: async (visit, { sitting, correction }, sent) => {
    await issueCorrectedExtracts(visit, sitting.slug);
    return recordCorrectionSent(visit.ctx, correction, sent);
  },
  refusals: correctionRefusals,
  back: (_visit, { sitting }) => correctionsPath(sitting.slug),
});

export const postCorrectionSent: Screen = sentForm.postOn(showCorrections);

interface IssuedExtract {
  readonly slug: string;
  readonly title: string;
  /** Null when a crash or a later correction came before it was stored. */
  readonly file: Piece | null;
}

async function extractsOf(
  { ctx, lang }: Visit,
  { published = [], number }: Correction,
): Promise<IssuedExtract[]> {
  const extracts = [];
  for (const slug of published) {
    const act = found(await readDeliberation(ctx, slug));
    extracts.push({
      slug,
      title: act.title[lang],
      file: await readPublishedExtract(ctx, act.id, lang, number),
    });
  }
  return extracts;
}

/** GET /conseil/seances/:slug/rectificatifs: each correction with its original values and its reason. */
export async function showCorrections(from: Visit): Promise<Response> {
  const head = await sittingOf(from);
  if (!isCorrectable(head)) throw new Stop('NOT_FOUND');
  const visit = { ...from, path: correctionsPath(head.slug) };
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  const isClerk = mayWithAny(visit.viewer, recordPermissions, 'minutes.write', head.assembly.organisationId);
  const sitting = isClerk ? await withNames(visit, head) : head;
  const sentDays = await readSentDays(visit.ctx.db, sitting.id);
  const shown = [];
  for (const correction of sitting.corrections?.toReversed() ?? [])
    shown.push({
      correction,
      extracts: await extractsOf(visit, correction),
      sentOn: sentDays.get(correction.number) ?? null,
    });
  return page(visit, {
    title: mentionWords.link[lang],
    heading: { kicker: sitting.title[lang], lead: w.lead },
    crumbs: [{ path: addressOf(sitting), label: sitting.title[lang] }],
    body: (
      <>
        {isClerk && visit.url.searchParams.has('enregistre') && <Notice kind="success" text={w.saved} />}
        {shown.length === 0 && <p>{w.empty}</p>}
        {shown.map((one) => (
          <CorrectionShown
            key={one.correction.number}
            visit={visit}
            sitting={sitting}
            isClerk={isClerk}
            {...one}
          />
        ))}
        {isClerk && <WhatToCorrect visit={visit} sitting={sitting} />}
      </>
    ),
  });
}

interface ShownProps extends SittingProps {
  readonly correction: Correction;
  readonly extracts: readonly IssuedExtract[];
  readonly sentOn: string | null;
  readonly isClerk: boolean;
}

function CorrectionShown({ visit, sitting, correction, extracts, sentOn, isClerk }: ShownProps): VNode {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  const m = inLang(mentionWords, lang);
  const id = `rectificatif-${correction.number}`;
  const members = sitting.seats.map((seat) => ({ seat: seat.number, name: seat.name ?? null }));
  const rows = correction.lines.map((line) => {
    const [label = '', ...values] = lineCells(line, lang, members);
    return [line.rank === null ? label : `${m.item(line.rank)} – ${label}`, ...values];
  });
  const caption = w.changes(correction.number);
  const isDue = isClerk && extracts.length > 0 && sitting.rules.legalityControl.value !== 'none';
  return (
    <section class="stack" aria-labelledby={id}>
      <h2 id={id}>{correctionTitle(correction, lang)}</h2>
      <p>{m.because(correction.reason)}</p>
      <DocumentBlocks blocks={[{ kind: 'table', caption, head: [m.entry, m.before, m.after], rows }]} />
      {extracts.map(({ slug, title, file }) => (
        <div key={slug}>
          <p>
            <a
              href={visit.href(
                `${extractPath(slug)}?${file ? `rectificatif=${correction.number}` : 'mentions=aujourd-hui'}`,
              )}
            >
              {w.correctedFile(title)}
            </a>
          </p>
          {file && <FilePrint visit={visit} file={file} />}
          <p>
            <a href={visit.href(extractPath(slug))}>{w.originalFile(title)}</a>
          </p>
        </div>
      ))}
      {sentOn !== null && <p>{w.sent(formatPartialDate(sentOn, lang))}</p>}
      {isDue && sentOn === null && <Notice kind="warning" text={w.toTransmit} />}
      {isDue && (
        <sentForm.Form
          visit={visit}
          thing={{ sitting, correction }}
          folded={sentOn === null ? undefined : w.editSent}
        />
      )}
    </section>
  );
}

function WhatToCorrect({ visit, sitting }: SittingProps): VNode {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  const base = correctionsPath(sitting.slug);
  const items = withAmendments(sitting.items).filter(
    (item) => item.votes.some(isProclaimed) || item.withoutVote,
  );
  return (
    <section class="stack" aria-labelledby="correct">
      <h2 id="correct">{w.add}</h2>
      {items.map((item) => (
        <div key={item.id} class="stack" data-gap="small">
          <h3>{itemHeading(item, lang)}</h3>
          <p class="row">
            {item.votes.filter(isProclaimed).map((vote, index, all) => (
              <a key={vote.id} href={visit.href(`${base}/points/${item.rank}/scrutins/${vote.number}`)}>
                {w.correctCount}
                {all.length > 1 && ` (${w.round(index + 1)})`}
                <span class="visually-hidden">, {mentionWords.item[lang](item.rank)}</span>
              </a>
            ))}
            {deliberationSlugOf(item) !== null && (
              <a href={visit.href(`${base}/points/${item.rank}/texte`)}>
                {w.correctText}
                <span class="visually-hidden">, {mentionWords.item[lang](item.rank)}</span>
              </a>
            )}
          </p>
        </div>
      ))}
      <details class="stack">
        <summary>{w.correctAttendance}</summary>
        <ul class="row">
          {sitting.seats.map((seat) => (
            <li key={seat.id}>
              <a href={visit.href(`${base}/presences/${seat.number}`)}>{seatName(seat, lang)}</a>
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}
