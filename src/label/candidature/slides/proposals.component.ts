// Reads what the proposed slides show: the dossier, and the directory as the public sees it.
import { readChampions } from '#champions/public.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Slide, SlideName } from '#kit/pdf/slides.ts';
import { type Leaders, readLeaders } from '#register/parts.tsx';
import {
  actorLogos,
  type Finding,
  inBoth,
  keptFindings,
  keptSectors,
  listedActors,
  sentenceOf,
} from '#register/public.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { costText, pledgeWith, requestBlocks } from '../council-note/documents.component.ts';
import type { NoteFacts } from '../council-note/facts.queries.ts';
import type { NoteContent } from '../council-note/rules.ts';
import { directoryReader } from '../dossier/figures/counts.queries.ts';
import { PrintedFigures } from '../downloads/figures.component.ts';
import { projectSummary } from '../letters/model/queries.ts';
import type { Supporters } from '../letters/supporters/rules.ts';
import { paragraphsOf } from './notes.rules.ts';
import { coverKey, requestKey } from './plan.rules.ts';
import {
  championsProposal,
  figuresProposal,
  findingProposal,
  footOf,
  type Proposal,
  slideName,
  supportersProposal,
} from './proposals.rules.ts';

const pledgesMax = 4;

async function coverProposal(
  ctx: Ctx,
  note: NoteContent | null,
  { candidature, draft }: NoteFacts,
): Promise<Proposal> {
  const { cover, label } = draft;
  const slide: Slide = {
    kind: 'cover',
    title: candidature.title.fr,
    lines: [
      `Candidature à l’appel «\u00a0${candidature.call.name.fr}\u00a0»`,
      ...(label ? [labelRequestWords.askedIs.fr(label.name.fr)] : []),
      `Portée par ${candidature.carrier}`,
      ...(note ? [`Présentation à l’assemblée\u00a0: ${note.council}`] : []),
    ],
    picture: cover
      ? { sha256: cover.sha256, width: cover.width, height: cover.height, alt: cover.alt.fr }
      : null,
    source: cover?.credit ?? '',
  };
  const summary = (await projectSummary(ctx, candidature))?.fr ?? '';
  return { key: coverKey, slides: [slide], minutes: 1, notes: note ? paragraphsOf(note.project) : [summary] };
}

/** No pledge is left out: those that do not fit continue on another slide. */
function councilRequest(note: NoteContent): Slide[] {
  const { pledges } = note;
  const last = pledges.length > 0 ? requestBlocks(note).at(-1) : undefined;
  const total = last?.kind === 'paragraph' ? last.text : '';
  const size = Math.ceil(pledges.length / Math.ceil(pledges.length / pledgesMax));
  return [...Map.groupBy(pledges, (_, at) => Math.floor(at / size)).values()].map((some, at, all) => ({
    kind: 'request',
    title: `Il est proposé à l’assemblée de soutenir la candidature, et de s’engager${all.length > 1 ? ` (${at + 1}/${all.length})` : ''}`,
    lead: '',
    items: some.map((pledge) => pledgeWith(pledge, null)),
    costs: some.map((pledge) => costText(pledge) ?? ''),
    total: at === all.length - 1 ? total : '',
    source: '',
  }));
}

function requestProposal(note: NoteContent | null, { candidature, draft, closes }: NoteFacts): Proposal {
  const asked = note
    ? requestBlocks(note).flatMap((block) =>
        block.kind === 'list' ? block.items : 'text' in block ? block.text : [],
      )
    : [];
  const label = draft.label && `label «\u00a0${draft.label.name.fr}\u00a0»`;
  const terms = [
    ['Appel', candidature.call.name.fr],
    ['Portée par', candidature.carrier],
    ['Clôture de l’appel', closes && formatPartialDate(closes, 'fr')],
  ].flatMap(([name, value]) => (value ? `${name}\u00a0: ${value}` : []));
  const plain: Slide = {
    kind: 'request',
    title: note
      ? `Il est proposé à l’assemblée de soutenir la candidature${label ? ` au ${label}` : ''}`
      : label || !candidature.isExternal
        ? `Nous vous demandons le ${label ?? 'label'}`
        : 'Nous vous demandons de retenir cette candidature',
    lead: '',
    items: terms,
    total: asked[0]?.split('. ')[1] ?? '',
    source: '',
  };
  return {
    key: requestKey,
    slides: note?.pledges.length ? councilRequest(note) : [plain],
    minutes: 2,
    notes: asked,
  };
}

async function landscapeProposal(
  ctx: Ctx,
  leaders: Leaders,
  chain: Finding | undefined,
): Promise<Proposal[]> {
  const { rows } = leaders;
  if (rows.length === 0) return [];
  const logos = await actorLogos(
    ctx,
    rows.flatMap(({ names }) => names.map((one) => one.slug)),
  );
  const items = rows.map(({ label, count, colour, names }) => ({
    label: `${label.fr} (${formatNumber(count, 'fr')})`,
    ...(colour && { colour }),
    names: names.map(({ name, slug }) => slideName(name, logos.get(slug), slug)),
    note: '',
  }));
  const slide: Slide = {
    kind: 'bands',
    title: chain ? sentenceOf(chain, 'fr') : leaders.title,
    items,
    remark: leaders.remark,
    ...footOf(leaders),
  };
  return [
    {
      key: 'landscape',
      slides: [slide],
      minutes: 2,
      notes: [leaders.boxes.join('\n')],
      isFinding: chain !== undefined,
      ...(!chain?.caveat && { topic: 'Le territoire' }),
    },
  ];
}

async function directoryProposals(ctx: Ctx): Promise<Proposal[]> {
  const [kept, leaders] = [await keptFindings(ctx), await readLeaders(ctx)];
  // With figures in its sentence, or under a title, the chain needs its own picture: the landscape counts other organisations.
  const chain = kept.find(
    (one) =>
      one.kind === 'chain' && leaders.hasLayers && !one.statement?.fr && !/\d/.test(sentenceOf(one, 'fr')),
  );
  const share = kept.find((one) => one.key === 'champions-funds' && leaders.companies.length > 0);
  const read = new Map(
    (await readChampions(ctx, leaders.companies, leaders.note.day)).map((one) => [one.actor.slug, one]),
  );
  const who = leaders.hasChampions
    ? 'Entreprises de la dernière sélection publiée'
    : 'Entreprises de l’annuaire';
  const definition = inBoth(
    () =>
      `${who}, en activité et dont la fiche est publique. Total public des fonds levés depuis la création, et dernier effectif public.`,
  );
  return [
    ...kept.filter((one) => one !== chain && one !== share).map(findingProposal),
    ...(await landscapeProposal(ctx, leaders, chain)),
    ...championsProposal(
      leaders.companies.flatMap((slug) => read.get(slug) ?? []),
      {
        hasChampions: leaders.hasChampions,
        share,
        note: { ...leaders.note, definition },
        sectors: await keptSectors(ctx),
      },
    ),
  ];
}

async function supporterNames(directory: Ctx | null, { named }: Supporters): Promise<SlideName[]> {
  const slugs = named.flatMap(({ actorSlug, showsLogo }) => (showsLogo && actorSlug) || []);
  const listed = directory ? (await listedActors(directory, slugs)).map((one) => one.slug) : [];
  const logos = directory && (await actorLogos(directory, listed));
  return named.map(({ structureName, actorSlug }) => slideName(structureName, logos?.get(actorSlug ?? '')));
}

/** `note` is that of the council to which the talk is given, if any. */
export async function readProposals(
  ctx: Ctx,
  note: NoteContent | null,
  facts: NoteFacts,
  excerpts: readonly Proposal[],
): Promise<Proposal[]> {
  const { candidature, draft, supporters } = facts;
  const directory = await directoryReader({ ...ctx, seesTeamOnly: false }, candidature.id);
  const figures = new PrintedFigures(candidature.call.content, draft, 'fr');
  return [
    await coverProposal(ctx, note, facts),
    ...(directory ? await directoryProposals(directory) : []),
    ...figuresProposal(
      figures.keyFigures().flatMap((block) => (block.kind === 'figures' ? block.items : [])),
      figures.keySources().flatMap((block) => ('text' in block ? block.text : [])),
    ),
    ...excerpts,
    ...supportersProposal(supporters.count, await supporterNames(directory, supporters)),
    requestProposal(note, facts),
  ];
}
