import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { refusalsIn } from '../core/form.rules.ts';
import { capitalised, citation, titleSaid } from '../core/wording.rules.ts';
import { itemKindWords } from '../law/item-kind.messages.ts';
import { ballotLawOf } from '../law/item-kind.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { type Draft, type DraftItem, lacksNote, noteOf } from '../model/draft.rules.ts';
import { quorumRequired } from '../model/quorum-required.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { nominationWords } from '../nominations/messages.ts';
import { addressOf } from '../sittings/request.page.ts';
import { readBroadcast } from '../sittings/sitting.queries.ts';
import { videoWords } from '../video/messages.ts';
import { SemesterNotice } from '../video/semester.component.tsx';
import { findSemester } from '../video/semester.queries.ts';
import { offeredEnclosures } from './enclosures.component.tsx';
import { moveDraftItem, removeDraftItem } from './items.actions.ts';
import { preparationWords } from './messages.ts';
import { itemPapersWords } from './papers.messages.ts';
import type { Enclosure } from './papers.rules.ts';
import { draftOf, preparationPath } from './request.page.ts';

interface AgendaProps {
  readonly visit: Visit;
  readonly draft: Draft;
  readonly enclosures: readonly Enclosure[];
}

/** An item's draft resolution, slides and attachments. */
function papersText(lang: Lang, item: DraftItem, enclosures: readonly Enclosure[]): string {
  const papers = enclosures
    .filter(({ itemId }) => itemId === item.id)
    .map(({ kind }) => itemPapersWords[kind === 'text' ? 'draft' : 'slides'][lang].toLowerCase());
  if (papers.length === 0 || item.pieces.length > 0)
    papers.push(preparationWords.pieceCount[lang](item.pieces.length));
  return papers.join(', ');
}

/** The agenda being prepared, in order: what each item still lacks, and how to move it. */
export function DraftAgenda({ visit, draft, enclosures }: AgendaProps) {
  const w = inLang(preparationWords, visit.lang);
  const drafted = draft.state === 'drafted';
  const add = visit.href(`/conseil/seances/${draft.slug}/preparation/points/nouveau`);
  if (draft.items.length === 0) {
    return (
      <div class="empty">
        <h3>{w.agendaEmpty}</h3>
        <p>{w.agendaEmptyHint}</p>
        {drafted && (
          <p>
            <a class="button" data-kind="secondary" href={add}>
              {w.addItem}
            </a>
          </p>
        )}
      </div>
    );
  }
  return (
    <>
      <ol class="agenda">
        {draft.items.map((item) => (
          <DraftLine key={item.id} visit={visit} draft={draft} item={item} enclosures={enclosures} />
        ))}
      </ol>
      {drafted && (
        <p>
          <a class="button" data-kind="secondary" href={add}>
            {w.addItem}
          </a>
        </p>
      )}
    </>
  );
}

function DraftLine({ visit, draft, item, enclosures }: AgendaProps & { readonly item: DraftItem }) {
  const w = inLang(preparationWords, visit.lang);
  const base = `/conseil/seances/${draft.slug}/preparation/points/${item.id}`;
  const written = noteOf(item) !== null;
  const missing = lacksNote(item, draft.assembly.profile);
  const { kind = 'deliberation', posts = 1 } = item;
  const law = ballotLawOf(kind, draft.assembly.profile);
  const rule = quorumRequired(draft, item, profiles[draft.assembly.profile].rules);
  return (
    <li class="agenda-item" data-state="to-come">
      <span class="agenda-number">{item.rank}</span>
      <p class="agenda-title">
        <a href={visit.href(base)}>{titleSaid(item.titleFr, item.titleEn)[visit.lang]}</a>
      </p>
      <p class="agenda-meta">
        {item.rapporteur && `${w.rapporteur}${visit.lang === 'fr' ? ' : ' : ': '}${item.rapporteur}, `}
        {papersText(visit.lang, item, enclosures)}
        {kind !== 'deliberation' && (
          <>
            <br />
            {itemKindWords[kind][visit.lang]}
            {posts > 1 && nominationWords.postCount[visit.lang](posts)}
            {law && `. ${capitalised(law[visit.lang])} (${citation(law.article, visit.lang)}).`}
          </>
        )}
        {draft.notice === 'second' && (
          <>
            <br />
            {capitalised(rule.says[visit.lang])} ({citation(rule.article, visit.lang)})
          </>
        )}
      </p>
      <span class="badge" data-tone={written ? 'success' : missing ? 'todo' : undefined}>
        {written ? w.noteReady : missing ? w.noteMissing : w.noteOptional}
      </span>
      {draft.state === 'drafted' && <LineActs visit={visit} draft={draft} item={item} />}
    </li>
  );
}

interface Line {
  readonly slug: string;
  readonly itemId: string;
  readonly way?: 'up' | 'down';
}

function agendaPath({ slug }: Line): string {
  return preparationPath(slug, '#ordre-du-jour');
}

const moveForm = declareForm({
  load: async ({ params: { slug = '', id = '' }, form }): Promise<Required<Line>> => ({
    slug,
    itemId: id,
    way: (await form()).text('way') === 'down' ? 'down' : 'up',
  }),
  form: ({ lang }, { slug, itemId, way }) => ({
    path: preparationPath(slug, `/points/${itemId}/rang`),
    hidden: { way },
    button: { label: preparationWords[way][lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, line, { once }) => moveDraftItem(ctx, viewer, { ...line, once }),
  refusals: refusalsIn(preparationWords),
  back: (_visit, line) => agendaPath(line),
});

const removalForm = declareForm({
  load: ({ params: { slug = '', id = '' } }): Line => ({ slug, itemId: id }),
  form: ({ lang }, { slug, itemId }) => ({
    path: preparationPath(slug, `/points/${itemId}/retrait`),
    button: { label: preparationWords.remove[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, line, { once }) => removeDraftItem(ctx, viewer, { ...line, once }),
  refusals: refusalsIn(preparationWords),
  back: (_visit, line) => agendaPath(line),
});

function LineActs({ visit, draft, item }: { visit: Visit; draft: Draft; item: DraftItem }): VNode {
  const line = { slug: draft.slug, itemId: item.id };
  const shared = { visit, about: preparationWords.theItem[visit.lang](item.rank) };
  return (
    <div class="row">
      {item.rank > 1 && <moveForm.Form {...shared} thing={{ ...line, way: 'up' }} />}
      {item.rank < draft.items.length && <moveForm.Form {...shared} thing={{ ...line, way: 'down' }} />}
      <removalForm.Form {...shared} thing={line} />
    </div>
  );
}

/** What is planned of a sitting: when, where, which convocation, and where it is followed live. */
export function PlanFacts({ visit, draft, live }: { visit: Visit; draft: Draft; live: string | null }) {
  const w = inLang(preparationWords, visit.lang);
  return (
    <dl class="facts">
      <Fact term={w.day}>
        <time datetime={draft.plannedAt.toISOString()}>{formatInstant(draft.plannedAt, visit.lang)}</time>
      </Fact>
      <Fact term={w[draft.venue]}>{draft.place}</Fact>
      <Fact term={w.notice}>{w[draft.notice]}</Fact>
      {(live !== null || draft.venue === 'video') && (
        <Fact term={videoWords.title[visit.lang]}>{live ?? videoWords.notGiven[visit.lang]}</Fact>
      )}
      {draft.notice === 'urgent' && draft.urgencyReason !== null && (
        <Fact term={w.urgencyReason}>{draft.urgencyReason}</Fact>
      )}
    </dl>
  );
}

/** What later features propose for an agenda being prepared, such as earlier minutes. The routes supply it. */
export type Proposals = (visit: Visit, draft: Draft) => Promise<VNode[]>;

/** The page, and the two buttons of each line: one place up or down, and off the agenda. */
export function preparationScreens(proposals: Proposals): Record<'show' | 'move' | 'remove', Screen> {
  const show: Screen = (visit) => showPreparation(visit, proposals);
  return { show, move: moveForm.postOn(show), remove: removalForm.postOn(show) };
}

/** GET /conseil/seances/:slug/preparation: the sitting being prepared, its agenda, what is left to write. */
export async function showPreparation(visit: Visit, proposals: Proposals): Promise<Response> {
  const w = inLang(preparationWords, visit.lang);
  const draft = await draftOf(visit);
  const v = inLang(videoWords, visit.lang);
  const drafted = draft.state === 'drafted';
  const convened = draft.state === 'cancelled' ? w.cancelled : w.convenedKicker;
  const kicker = drafted ? w.draftKicker : convened;
  const { live } = await readBroadcast(visit.ctx.db, draft.id);
  const title = titleSaid(draft.titleFr, draft.titleEn)[visit.lang];
  return page(visit, {
    title,
    heading: { kicker, lead: drafted ? w.preparingHint : w.frozen },
    actions: [
      { path: addressOf(draft, '/convocation'), label: drafted ? w.checkAndSend : w.notice, main: true },
      drafted && { path: preparationPath(draft.slug, '/seance'), label: w.editPlan },
    ],
    crumbs: [{ path: '/conseil/seances', label: w.sittings }],
    body: (
      <>
        <PlanFacts visit={visit} draft={draft} live={live} />
        {!sittingIsOver(draft.state) && (
          <p>
            <a href={visit.href(addressOf(draft, '/diffusion'))}>{live === null ? v.give : v.change}</a>
          </p>
        )}
        {drafted && <SemesterNotice visit={visit} found={await findSemester(visit.ctx, draft)} />}
        <section class="stack" id="ordre-du-jour" aria-labelledby="agenda">
          <h2 id="agenda">{w.agenda}</h2>
          {drafted && (await proposals(visit, draft))}
          <DraftAgenda visit={visit} draft={draft} enclosures={await offeredEnclosures(visit.ctx, draft)} />
        </section>
      </>
    ),
  });
}
