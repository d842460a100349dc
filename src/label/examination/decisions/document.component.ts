import { addressIn, inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import type { DecisionOutcome } from '../../model/advice.rules.ts';
import { outcomeNames as adviceNames } from '../committee/advice.messages.ts';
import type { Notice } from './audit.queries.ts';
import { type DecisionText, followsAdvice, periodOf } from './decision.rules.ts';
import { labelCredentialPath } from './grants.rules.ts';
import { type ActLabels, appealLines } from './mail.messages.ts';
import { authorName, reasonHeading } from './names.messages.ts';
import type { ReplyNotice } from './queries.ts';
import type { CallAtSubmission, DecisionRecord } from './record.queries.ts';
import { noticeWords } from './team.messages.ts';

/** What the act of a decision says on paper. */
export const actWords = {
  title: {
    fr: (number: number) => `Décision n° ${number}`,
    en: (number: number) => `Decision no. ${number}`,
  },
  date: { fr: 'Date', en: 'Date' },
  author: { fr: 'Auteur', en: 'Author' },
  carrier: { fr: 'Candidature portée par', en: 'Application submitted by' },
  rehearsal: {
    fr: 'Répétition fictive : cet acte n’a aucune valeur.',
    en: 'Practice run: this document has no legal effect.',
  },
  seen: { fr: 'Vu', en: 'Having regard to' },
  call: {
    fr: (name: string, version: number) => `l’appel « ${name} », version ${version} ;`,
    en: (name: string, version: number) => `the call “${name}”, version ${version};`,
  },
  callAtSubmission: {
    fr: (name: string, version: number, day: string) =>
      `l’appel « ${name} », version ${version}, en vigueur lors du premier dépôt, le ${day} ;`,
    en: (name: string, version: number, day: string) =>
      `the call “${name}”, version ${version}, in force when the application was first submitted on ${day};`,
  },
  deposit: {
    fr: (number: number, day: string, hash: string) =>
      `le dossier déposé le ${day}, version ${number}, d’empreinte SHA-256 ${hash} ;`,
    en: (number: number, day: string, hash: string) =>
      `the application submitted on ${day}, version ${number}, with SHA-256 checksum ${hash};`,
  },
  advice: {
    fr: (day: string, text: string) => `l’avis du comité du ${day} : ${text}`,
    en: (day: string, text: string) => `the committee’s opinion of ${day}: ${text}`,
  },
  report: {
    fr: (version: number, day: string) =>
      `le rapport du bilan du label, version ${version}, donné au candidat le ${day} ;`,
    en: (version: number, day: string) =>
      `the label audit report, version ${version}, sent to the applicant on ${day};`,
  },
  reportReply: {
    fr: (day: string) => `la réponse du candidat à ce rapport, donnée le ${day} ;`,
    en: (day: string) => `the applicant’s reply to that report, given on ${day};`,
  },
  replied: {
    fr: (told: string, day: string) => `la réponse que le candidat, prévenu le ${told}, a donnée le ${day} ;`,
    en: (told: string, day: string) =>
      `the reply given on ${day} by the applicant, who was notified on ${told};`,
  },
  unreplied: {
    fr: (told: string, last: string) =>
      `l’absence de réponse du candidat, prévenu le ${told} et qui pouvait répondre jusqu’au ${last} ;`,
    en: (told: string, last: string) =>
      `the absence of a reply from the applicant, who was notified on ${told} and could reply until ${last};`,
  },
  reasons: { fr: 'Motifs', en: 'Reasons' },
  byCriterion: { fr: 'Critère par critère', en: 'Criterion by criterion' },
  criterion: { fr: 'Critère', en: 'Criterion' },
  weighs: { fr: 'Appréciation', en: 'Assessment' },
  for: { fr: 'favorable', en: 'favourable' },
  against: { fr: 'défavorable', en: 'unfavourable' },
  reason: { fr: 'Motif', en: 'Reason' },
  decides: { fr: 'Décide', en: 'Decides' },
  article: {
    fr: (rank: number, text: string) => `Article ${rank === 1 ? '1er' : rank}. ${text}`,
    en: (rank: number, text: string) => `Article ${rank}. ${text}`,
  },
  namedLabel: {
    fr: (name: string) => `label «\u00a0${name}\u00a0»`,
    en: (name: string) => `“${name}” label`,
  },
  notGranted: {
    fr: (name: string) => `Le label demandé, «\u00a0${name}\u00a0», n’est pas accordé.`,
    en: (name: string) => `The label applied for, “${name}”, is not granted.`,
  },
  recommended: { fr: 'Il est recommandé de :', en: 'The applicant is advised to:' },
  recommendedBefore: {
    fr: 'Avant une nouvelle présentation au comité, il est recommandé de :',
    en: 'Before the application returns to the committee, the applicant is advised to:',
  },
  notified: {
    fr: 'La présente décision est notifiée à l’équipe qui porte la candidature et publiée sur la page de celle-ci.',
    en: 'This decision is sent to the applicant’s team as formal notice and published on the application’s page.',
  },
  credential: {
    fr: 'L’état de ce label et son attestation signée se vérifient à cette adresse :',
    en: 'The status of this label and its signed credential can be checked at this address:',
  },
  extract: {
    fr: (number: number) => `Extrait de la décision n° ${number}`,
    en: (number: number) => `Extract of decision no. ${number}`,
  },
  extractNote: {
    fr: 'Cet extrait publié omet les visas et le nom du signataire (article L312-1-2 du code des relations entre le public et l’administration).',
    en: 'This published extract leaves out the documents cited and the signatory’s name (French Code of Relations between the Public and the Administration, art. L312-1-2).',
  },
  checksum: { fr: 'Empreinte SHA-256 de l’acte signé :', en: 'SHA-256 checksum of the signed decision:' },
  footer: {
    fr: 'Acte conservé par le programme tel qu’il a été signé ; son empreinte SHA-256 est au journal.',
    en: 'This document is stored as signed. Its SHA-256 checksum is in the audit log.',
  },
} as const;

/** The first article of each decision, for the candidature that it names. */
export const firstArticles: Readonly<
  Record<DecisionOutcome, Said<(title: string, label: string) => string>>
> = {
  labelled: {
    fr: (title, label) => `Le ${label} est accordé à la candidature « ${title} ».`,
    en: (title, label) => `The ${label} is granted to the application “${title}”.`,
  },
  sent_back: {
    fr: (title) => `La candidature « ${title} » est renvoyée à son équipe pour être retravaillée.`,
    en: (title) => `The application “${title}” is sent back for further work.`,
  },
  refused: {
    fr: (title, label) => `Le ${label} est refusé à la candidature « ${title} ».`,
    en: (title, label) => `The ${label} is refused for the application “${title}”.`,
  },
  confirmed: {
    fr: (title, label) => `Le ${label} de la candidature « ${title} » est confirmé.`,
    en: (title, label) => `The ${label} granted to the application “${title}” is confirmed.`,
  },
  renewed: {
    fr: (title, label) => `Le ${label} de la candidature « ${title} » est renouvelé.`,
    en: (title, label) => `The ${label} granted to the application “${title}” is renewed.`,
  },
  revoked: {
    fr: (title, label) => `Le ${label} de la candidature « ${title} » est retiré à compter de ce jour.`,
    en: (title, label) =>
      `The ${label} granted to the application “${title}” is withdrawn with effect from today.`,
  },
  not_confirmed: {
    fr: (title, label) => `Le ${label} de la candidature « ${title} » est retiré.`,
    en: (title, label) => `The ${label} granted to the application “${title}” is withdrawn.`,
  },
};

/** Everything that the act of a decision is made of, as it stands at its last signature. */
export interface ActFacts extends ActLabels {
  readonly candidature: Candidature;
  readonly number: number;
  readonly text: DecisionText & { readonly outcome: DecisionOutcome };
  readonly record: DecisionRecord;
  readonly atSubmission: CallAtSubmission | null;
  /** The last time the candidate was told of an unfavourable intention; null for a decision that needed none. */
  readonly notice: ReplyNotice | null;
  /** The report of the audit that the decision ends; null for one that ends none. */
  readonly report: Pick<Notice, 'version' | 'at' | 'reply'> | null;
  readonly at: Date;
  /** First name and name; the capacity is said beside them (L212-1 CRPA). */
  readonly author: string;
  readonly capacity: Said;
  readonly until: string | null;
  readonly appealUntil: string;
  /** Where this instance is reached; null when the act is about no label that has a credential. */
  readonly credentialSite: string | null;
}

/** The act on paper: what it rests on, why (L211-5 CRPA), its articles, how to contest it (R421-5 CJA). */
export function decisionDocument(lang: Lang, facts: ActFacts): PdfDocument {
  const w = inLang(actWords, lang);
  const { candidature, at } = facts;
  const granted = periodOf(facts.text.outcome) && facts.label;
  const asked = facts.insteadOf ?? (followsAdvice(facts.text.outcome) ? facts.label : null);
  return {
    standard: 'a-2a',
    lang,
    title: w.title(facts.number),
    subtitle: candidature.title[lang],
    at,
    meta: [
      { label: w.date, value: formatDay(at, lang) },
      { label: w.author, value: `${facts.author}, ${facts.capacity[lang]}` },
      { label: w.carrier, value: candidature.carrier },
      ...(asked ? [{ label: labelRequestWords.asked[lang], value: asked.name[lang] }] : []),
      ...(granted ? [{ label: labelRequestWords.granted[lang], value: granted.name[lang] }] : []),
    ],
    blocks: [
      ...(candidature.standing === 'rehearsal' ? [{ kind: 'note', text: w.rehearsal } as const] : []),
      heading(w.seen),
      { kind: 'list', items: withFullStop(regards(lang, facts)) },
      ...rulingBlocks(lang, facts),
      ...proofBlocks(lang, facts),
    ],
    footer: w.footer,
  };
}

type Decided = Pick<ActFacts, 'candidature' | 'text' | 'until' | 'label' | 'insteadOf'>;
type ExtractFacts = Decided & Pick<ActFacts, 'number' | 'at' | 'capacity' | 'appealUntil'>;

/**
 * What the public reads of a signed act. A published document may identify nobody (L312-1-2 CRPA), so it gives the
 * signatory's capacity alone. What the act cites is left out too: the opinion and the exchanges with the team are not public.
 */
export function extractDocument(lang: Lang, facts: ExtractFacts, checksum: string): PdfDocument {
  const w = inLang(actWords, lang);
  const { candidature, at } = facts;
  return {
    standard: 'a-2a',
    lang,
    title: w.extract(facts.number),
    subtitle: candidature.title[lang],
    at,
    meta: [
      { label: w.date, value: formatDay(at, lang) },
      { label: w.author, value: authorName(facts.capacity, lang) },
      { label: w.carrier, value: candidature.carrier },
    ],
    blocks: [
      ...(candidature.standing === 'rehearsal' ? [{ kind: 'note', text: w.rehearsal } as const] : []),
      { kind: 'note', text: w.extractNote },
      ...rulingBlocks(lang, facts),
      { kind: 'hash', label: w.checksum, value: checksum },
    ],
    footer: w.extract(facts.number),
  };
}

function heading(text: string): PdfBlock {
  return { kind: 'heading', level: 1, text };
}

function rulingBlocks(lang: Lang, facts: ExtractFacts): PdfBlock[] {
  const reasons = reasonBlocks(lang, facts);
  return [
    ...(reasons.length === 0 ? [] : [heading(actWords.reasons[lang]), ...reasons]),
    heading(actWords.decides[lang]),
    ...articles(lang, facts),
    heading(noticeWords.appeals[lang]),
    { kind: 'list', items: appealLines(facts.appealUntil).map((line) => line[lang]) },
  ];
}

function proofBlocks(lang: Lang, { candidature, credentialSite }: ActFacts): PdfBlock[] {
  if (credentialSite === null) return [];
  const value = credentialSite + addressIn(lang, labelCredentialPath(candidature.slug));
  return [{ kind: 'hash', label: actWords.credential[lang], value, qr: true }];
}

/** The last item of a list ends the sentence. */
function withFullStop(items: readonly string[]): string[] {
  return items.map((item, rank) => (rank === items.length - 1 ? item.replace(/\s?;$/, '.') : item));
}

function regards(lang: Lang, { candidature, record, atSubmission, notice, report }: ActFacts): string[] {
  const w = inLang(actWords, lang);
  const { call } = candidature;
  const { deposit, advice, outside } = record;
  const written = outside ?? record.written;
  const day = (at: Date) => formatDay(at, lang);
  const adviceDay = outside
    ? formatPartialDate(outside.heldOn, lang)
    : advice && (advice.at ? day(advice.at) : formatPartialDate(advice.knownDate, lang));
  return [
    w.call(call.name[lang], call.version),
    ...(atSubmission
      ? [
          w.callAtSubmission(
            atSubmission.call.name[lang],
            atSubmission.call.version,
            day(atSubmission.submittedAt),
          ),
        ]
      : []),
    ...(deposit ? [w.deposit(deposit.number, day(deposit.at), deposit.sha256)] : []),
    ...(report ? [w.report(report.version, day(report.at))] : []),
    ...(report?.reply ? [w.reportReply(day(report.reply.at))] : []),
    ...(notice?.reply ? [w.replied(day(notice.at), day(notice.reply.at))] : []),
    ...(notice && !notice.reply
      ? [w.unreplied(day(notice.at), formatPartialDate(notice.lastDay, lang))]
      : []),
    ...(advice && adviceDay !== null
      ? [
          w.advice(
            adviceDay,
            written ? `${adviceNames[written.outcome][lang].toLowerCase()}.` : advice.basis[lang],
          ),
        ]
      : []),
  ];
}

function reasonBlocks(lang: Lang, { candidature, text }: Decided): PdfBlock[] {
  const w = inLang(actWords, lang);
  const rows = text.reasons.map((one) => [
    reasonHeading(candidature.call.content, one.criterion, lang),
    w[one.weighs],
    one.text,
  ]);
  const table: PdfBlock = {
    kind: 'table',
    caption: w.byCriterion,
    head: [w.criterion, w.weighs, w.reason],
    rows,
  };
  return [
    ...(rows.length === 0 ? [] : [table]),
    ...(text.considerations === '' ? [] : [{ kind: 'paragraph', text: text.considerations } as const]),
  ];
}

function articles(lang: Lang, { candidature, text, until, label, insteadOf }: Decided): PdfBlock[] {
  const w = inLang(actWords, lang);
  const said = inLang(noticeWords, lang);
  const holds = until === null ? said.untilUnknown : said.until(formatPartialDate(until, lang));
  const recommended = text.outcome === 'sent_back' ? w.recommendedBefore : w.recommended;
  const sentences = [
    firstArticles[text.outcome][lang](
      candidature.title[lang],
      label ? w.namedLabel(label.name[lang]) : 'label',
    ),
    ...(periodOf(text.outcome) === null ? [] : [holds]),
    ...(insteadOf ? [w.notGranted(insteadOf.name[lang])] : []),
    ...(text.recommendations.length === 0 ? [] : [recommended]),
    w.notified,
  ];
  return sentences.flatMap((sentence, rank): PdfBlock[] => [
    { kind: 'paragraph', text: w.article(rank + 1, sentence) },
    ...(sentence === recommended ? [{ kind: 'list', items: text.recommendations } as const] : []),
  ]);
}
