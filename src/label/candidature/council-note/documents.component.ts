// The explanatory note (L2121-12 CGCT) and the draft resolution. A council's papers are in French.

import { shortened } from '#champions/public.ts';
import { draftText } from '#council/parts.tsx';
import type { ItemPapers } from '#council/public.ts';
import { sumAmounts } from '#evidence/public.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { asFacts, type PdfBlock, type PdfDocument } from '#kit/pdf/pdf-document.ts';
import { sourceLine } from '../../model/rich-answer-text.rules.ts';
import type { CommitmentDraft } from '../commitments/commitment-form.rules.ts';
import { PrintedFigures } from '../downloads/figures.component.ts';
import type { NoteFacts } from './facts.queries.ts';
import {
  actionBlocks,
  financingBlocks,
  financingTable,
  literal,
  planSummary,
  tableLines,
} from './financing.component.ts';
import { councilPlan, councilYearsText } from './financing.rules.ts';
import { isUnanswered } from './owners.rules.ts';
import { type NoteContent, rowOf, type SentNote, type Snapshot } from './rules.ts';
import { receivedText, supportText } from './supporters.rules.ts';

const championsMax = 15;
/** With its opening words, it fits an item's title. */
const titleMax = 160;

const quoted = (text: string): string => `«\u00a0${text}\u00a0»`;
const list = (items: readonly string[]): string => items.map((item) => `- ${literal(item)}`).join('\n');
const paragraph = (text: string): PdfBlock => ({ kind: 'paragraph', text });

function section(title: string, blocks: readonly PdfBlock[]): PdfBlock[] {
  return blocks.length === 0 ? [] : [{ kind: 'heading', level: 1, text: title }, ...blocks];
}

export function itemTitle({ title }: NoteFacts['candidature']): ItemPapers['title'] {
  return {
    fr: `Soutien à la candidature ${quoted(shortened(title.fr, titleMax))}`,
    en: `Support for the application “${shortened(title.en, titleMax)}”`,
  };
}

function callText({ candidature, organiser }: NoteFacts): string {
  return `l’appel ${quoted(candidature.call.name.fr)}${organiser ? ` (${organiser})` : ''}`;
}

/** Where the call has several labels. */
function labelText({ draft: { label } }: NoteFacts): string {
  return label ? ` pour le label ${quoted(label.name.fr)}` : '';
}

function costText({ kind, amountCents }: CommitmentDraft): string | null {
  const amount = amountCents === null ? null : formatAmount(amountCents, 'fr');
  if (kind === 'in_kind')
    return amount ? `apport en nature estimé à ${amount}` : 'apport en nature non chiffré';
  return kind === 'cash' ? (amount ?? 'montant à fixer par une délibération ultérieure') : null;
}

export function pledgeText(pledge: CommitmentDraft): string {
  const due = pledge.due && `échéance\u00a0: ${formatPartialDate(pledge.due, 'fr')}`;
  const terms = [costText(pledge), due].filter(Boolean).join('\u00a0; ');
  return `${rowOf(pledge).wording.replace(/[.;]$/, '')}${terms && ` (${terms})`}.`;
}

function requestBlocks({ pledges, otherOwners = [] }: NoteContent): PdfBlock[] {
  const asked = 'Il est proposé à l’assemblée de soutenir cette candidature';
  // A commitment under another name may be this council's.
  if (pledges.length === 0 && otherOwners.some(isUnanswered)) return [paragraph(`${asked}.`)];
  if (pledges.length === 0) return [paragraph(`${asked}. Aucun engagement financier ne lui est demandé.`)];
  const cash = pledges.filter(({ kind }) => kind === 'cash');
  const { known, knownCount, unknownCount } = sumAmounts(cash.map((one) => one.amountCents));
  const total = formatAmount(known, 'fr');
  const rest = unknownCount > 0 ? ', sans les montants qui restent à fixer' : '';
  return [
    paragraph(
      `${asked} et de prendre ${pledges.length > 1 ? 'les engagements suivants' : 'l’engagement suivant'}\u00a0:`,
    ),
    { kind: 'list', items: pledges.map(pledgeText) },
    ...(knownCount > 0 ? [paragraph(`Incidence financière\u00a0: ${total}${rest}.`)] : []),
  ];
}

function championBlocks({ champions }: NoteFacts): PdfBlock[] {
  if (!champions) return [];
  const names = champions.fr.items.slice(0, championsMax).map(({ label }) => label);
  return [
    paragraph(`Parmi les champions du territoire (${champions.fr.source})\u00a0: ${names.join(', ')}.`),
  ];
}

/** The dossier's key figures, or the directory's while it has none: two counts of one thing would confuse. */
function figureBlocks({ candidature, draft, directory }: NoteFacts): Record<'cards' | 'sources', PdfBlock[]> {
  const figures = new PrintedFigures(candidature.call.content, draft, 'fr');
  const cards = figures.keyFigures();
  if (cards.length > 0 || !directory) return { cards, sources: figures.keySources() };
  const items = directory.fr.items.map(({ label, text, note }) => ({ label, value: text, note }));
  const sources = [sourceLine(directory, 'fr'), directory.fr.definition];
  return {
    cards: [{ kind: 'figures', items }],
    sources: sources.map((text) => ({ kind: 'paragraph', text, muted: true })),
  };
}

export function noteDocument(note: NoteContent, facts: NoteFacts): PdfDocument {
  const { candidature, at } = facts;
  const { cards, sources } = figureBlocks(facts);
  const plan = councilPlan(facts.plan, note);
  const typed: PdfBlock[] = note.project ? [{ kind: 'markdown', text: note.project }] : [];
  const closing = facts.closes ? ` Clôture de l’appel\u00a0: ${formatPartialDate(facts.closes, 'fr')}.` : '';
  const purpose = `La candidature ${quoted(candidature.title.fr)}, portée par ${candidature.carrier}, répond à ${callText(facts)}${labelText(facts)}.`;
  return {
    standard: 'ua-1',
    lang: 'fr',
    title: 'Note explicative de synthèse',
    subtitle: itemTitle(candidature).fr,
    meta: [
      { label: 'Destinataire', value: note.council },
      { label: 'Date', value: formatDay(at, 'fr') },
    ],
    blocks: [
      ...section('Ce qui est demandé à l’assemblée', [paragraph(purpose + closing), ...requestBlocks(note)]),
      ...section('Le projet', [...typed, ...planSummary(plan)]),
      ...section('Les actions', actionBlocks(plan)),
      ...section('Le plan de financement', financingBlocks(plan, note.council)),
      ...section('Le territoire en chiffres', [...cards, ...championBlocks(facts)]),
      ...section(
        'Les soutiens',
        facts.supporters.count > 0 ? [paragraph(supportText(facts.supporters))] : [],
      ),
      ...section('Sources', sources),
    ],
    footer: candidature.standing === 'rehearsal' ? 'Document fictif.' : '',
    at,
  };
}

function resolutionText(note: NoteContent, facts: NoteFacts): ItemPapers['text'] {
  const { pledges } = note;
  const plan = councilPlan(facts.plan, note);
  const years = councilYearsText(plan, 'fr');
  const financing = financingTable(plan);
  const { candidature, supporters } = facts;
  const title = quoted(candidature.title.fr);
  const visas = [
    'le code général des collectivités territoriales',
    callText(facts),
    'la note explicative de synthèse',
  ];
  const recitals = [
    `que la candidature ${title}, portée par ${candidature.carrier}, répond à cet appel${labelText(facts)}`,
    ...(supporters.count > 0 ? [`qu’elle a reçu ${receivedText(supporters)}`] : []),
    'l’intérêt de cette candidature pour le développement économique du territoire',
  ];
  const articles = [
    `L’assemblée soutient la candidature ${title}.`,
    ...pledges.map((pledge) => `Elle prend l’engagement suivant\u00a0: ${pledgeText(pledge)}`),
    ...(years ? [`Sa contribution en numéraire comprend ${years}.`] : []),
    ...(pledges.some(({ kind, amountCents }) => kind === 'cash' && amountCents !== null)
      ? ['Les dépenses correspondantes sont engagées sous réserve de l’inscription des crédits au budget.']
      : []),
  ].map(literal);
  if (financing)
    articles.push(
      'L’assemblée prend acte du plan de financement prévisionnel suivant\u00a0:',
      list(tableLines(financing)),
    );
  articles.push(
    'L’assemblée autorise l’autorité territoriale à signer tout document nécessaire à l’exécution de la présente délibération.',
  );
  const lines = (texts: readonly string[]): string =>
    texts.map((text) => `${literal(text)}\u00a0;`).join('\n');
  return {
    report: '',
    visas: lines(visas),
    recitals: lines(recitals),
    articles: articles.join('\n\n'),
  };
}

export function resolutionDocument(note: NoteContent, facts: NoteFacts): PdfDocument {
  const { candidature, at } = facts;
  const draft = draftText('fr', itemTitle(candidature).fr, resolutionText(note, facts), at);
  // A council's extract adds these words itself, before the articles.
  return { ...draft, blocks: draft.blocks.toSpliced(-1, 0, paragraph('Après en avoir délibéré\u00a0:')) };
}

function markdownOf(block: PdfBlock): string {
  if (block.kind === 'heading') return `# ${block.text}`;
  if (block.kind === 'markdown') return block.text.replace(/^# /gm, '## ');
  if (block.kind === 'list') return list(block.items);
  if (block.kind === 'table') return `${literal(block.caption)}\n\n${list(tableLines(block))}`;
  if (block.kind === 'figures')
    return list(asFacts(block).map(({ label, value }) => `${label}\u00a0: ${value}`));
  return 'text' in block ? literal(block.text) : '';
}

/** The figures that a note gives today. */
export function noteFigures(facts: NoteFacts): Required<Omit<Snapshot, 'pledges'>> {
  const items = figureBlocks(facts).cards.flatMap((block) => (block.kind === 'figures' ? block.items : []));
  return { figures: items.map(({ label, value }) => ({ label, value })) };
}

/** Both documents as texts that a clerk can edit. */
export function sentNote(note: NoteContent, facts: NoteFacts): SentNote {
  return {
    title: itemTitle(facts.candidature),
    note: noteDocument(note, facts).blocks.map(markdownOf).join('\n\n'),
    text: resolutionText(note, facts),
    pledges: note.pledges.map(rowOf),
    ...noteFigures(facts),
  };
}
