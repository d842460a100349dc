// The press kit of a territory, a cohort or the network as a PDF, made of the dossier's blocks.
import { shortened } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Profile } from '#kit/blocks/block.ts';
import { blockFiles } from '#kit/blocks/layout.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { worded } from '#kit/http/objection.ts';
import {
  blockPart,
  type DesignedDocument,
  type DocumentPart,
  inRows,
  numberedNotes,
  printedFigure,
} from '#kit/pdf/designed-document.ts';
import { notedBlocks } from '#label/parts.tsx';
import { leadersBlock } from '#label/public.ts';
import { directoryBlock, findingChart } from '#register/parts.tsx';
import { headlineText, monogramOf } from '#register/public.ts';
import { missionPath } from '../core/access.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { resultFigures } from '../missions/result-figures.component.ts';
import { all } from './blocks.component.ts';
import { companiesTitle, type PressKit, territoryIntroduction } from './document.component.ts';
import { featuredIn } from './featured.component.ts';
import { sourceNotes, withPressContact } from './mission-document.page.ts';
import { cohortPortraitsMax } from './queries.ts';

const findingsBeforeChampions = 2;

function figuresBlock(
  title: string,
  items: readonly { label: string; value: string; note: string }[],
): DocumentPart[] {
  return items.length === 0 ? [] : [blockPart({ kind: 'figures', title, items: items.map(printedFigure) })];
}

function recentBlocks({ visit: { lang, site, href }, recent }: PressKit): DocumentPart[] {
  if (!recent) return [];
  const url = site.publicUrl + href(missionPath(recent));
  return [
    { kind: 'heading', level: 1, text: all.recentMission[lang] },
    { kind: 'paragraph', text: `${recent.name[lang]} · ${whereAndWhen(recent, lang)}\n${url}` },
    ...figuresBlock(recent.name[lang], resultFigures(recent.results, lang, url)),
  ];
}

/** For a kit that has no ranking. */
function profileBlocks(kit: PressKit): DocumentPart[] {
  const { lang } = kit.visit;
  const funds = new Map(
    kit.known.portraits.map(({ actor, raised }) => {
      const { label, value } = headlineText(raised, lang);
      return [`/acteurs/${actor.slug}`, raised.quantity === null ? '' : `${label} ${value}`];
    }),
  );
  const items = featuredIn(kit).map(({ name, path = '', logo, detail, pitch }): Profile => {
    const { letters, tone } = monogramOf(name);
    return {
      name,
      initials: letters,
      tone,
      ...(logo && { image: { sha256: logo.sha256, format: 'png' } }),
      badge: funds.get(path) ?? '',
      detail: detail ?? '',
      text: shortened(pitch?.text ?? '', 200),
      textLang: pitch?.lang ?? lang,
    };
  });
  if (items.length === 0) return [];
  return [
    { kind: 'heading', level: 1, text: companiesTitle(kit) },
    blockPart({ kind: 'profiles', title: '', items }),
  ];
}

/** Key figures, findings, champions by rank, funds by year and the map, then their notes. */
async function territoryBlocks(kit: PressKit, ctx: Ctx): Promise<DocumentPart[]> {
  const { lang, site } = kit.visit;
  const findings = kit.known.findings.map((one) => findingChart(one, civilDay(ctx.now())));
  const leaders = await leadersBlock(ctx, cohortPortraitsMax);
  const read = [
    await directoryBlock(ctx, 'figures'),
    ...findings.slice(0, findingsBeforeChampions),
    leaders?.block,
    ...findings.slice(findingsBeforeChampions),
    await directoryBlock(ctx, 'chart-fonds-leves'),
    await directoryBlock(ctx, 'chart-par-domaine'),
    await directoryBlock(ctx, 'map'),
  ].flatMap((one, rank) =>
    one && (one.kind !== 'chart' || one.fr.items.length > 1) ? { ...one, id: String(rank) } : [],
  );
  const { blocks, notes } = notedBlocks(read, lang, site.identity.colour ?? null);
  return [
    ...inRows(blocks, 2),
    ...(leaders ? [] : profileBlocks(kit)),
    ...recentBlocks(kit),
    ...(notes.length > 0
      ? [{ kind: 'heading', level: 1, text: all.notes[lang] } as const, numberedNotes(notes)]
      : []),
  ];
}

/** Of a cohort or of the network, whose companies may be listed by other sites. */
function selectionBlocks(kit: PressKit): DocumentPart[] {
  const w = inLang(all, kit.visit.lang);
  return [
    ...(kit.network.figures ? figuresBlock(w.networkFigures, kit.figures) : []),
    ...profileBlocks(kit),
    ...recentBlocks(kit),
    { kind: 'heading', level: 1, text: w.sources },
    { kind: 'notes', groups: sourceNotes(kit, 1) },
  ];
}

/** `ctx` is in the scope of the territory that the kit presents. */
export async function pressDocument(kit: PressKit, ctx: Ctx): Promise<DesignedDocument> {
  const { visit, known, network, territoryName } = kit;
  const { lang, site } = visit;
  const [w, day] = [inLang(all, lang), civilDay(ctx.now())];
  const name = (network.figures ? undefined : territoryName) ?? site.identity.name;
  const url = site.publicUrl + visit.href(visit.path.replace(/\.pdf$/, ''));
  const lines = [{ text: url.replace(/^https?:\/\//, ''), link: url }];
  const parts = known.cohort || network.figures ? selectionBlocks(kit) : await territoryBlocks(kit, ctx);
  const blocks = parts.flatMap((part) => (part.kind === 'block' ? part.block : []));
  return {
    layout: 'designed',
    images: await blockFiles(blocks, ctx.files),
    standard: 'ua-1',
    lang,
    at: new Date(`${day}T00:00:00Z`),
    colour: site.identity.colour,
    title: w.title,
    subtitle: known.cohort?.title[lang] ?? name,
    meta: [{ label: '', value: worded(all.drawn, { day }, lang) }],
    footer: '',
    blocks: [
      ...territoryIntroduction(kit).flatMap((one) => (one.kind === 'paragraph' ? one : [])),
      ...parts,
      withPressContact(kit, { kind: 'contact', title: w.online, name, address: [], lines }),
    ],
  };
}
