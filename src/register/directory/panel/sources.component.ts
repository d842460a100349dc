// The register's own entries of an organisation's history, apart from notes.

import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { Visit } from '#kit/http/visit.ts';
import { mergeHistory } from '#register/actors/duplicates/merges.queries.ts';
import { type ChangedCell, effectOf, isRecordKey } from '#register/actors/fields/change.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { contactName } from '#register/community/contacts/queries.ts';
import { droppedDues } from '#register/community/memberships/merges.component.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { surveysPath } from '#register/for-companies/survey/campaign.rules.ts';
import { answerStates } from '#register/for-companies/survey/messages.ts';
import { tablePath } from '#register/team-table/table/change.rules.ts';
import { fieldsByKey } from '#register/team-table/table/columns.rules.ts';
import type { HistoryEntry } from './history.rules.ts';
import { historyWords } from './messages.ts';
import {
  readAnswersOf,
  readChangesOf,
  readEnteredValues,
  readIntroductionsOf,
  readSentMail,
  type SentMail,
} from './queries.ts';
import type { HistorySource, TeamRecord } from './record.component.ts';

type Source = (visit: Visit, record: TeamRecord, limit: number) => Promise<readonly HistoryEntry[]>;

const listNames: Readonly<Record<string, Said>> = {
  [tablePath]: historyWords.table,
  [membersPath]: memberWords.title,
  [surveysPath]: historyWords.surveys,
  '/territoire/contacts': contactWords.title,
};

/** In the demonstration, mail is read in the outbox and never leaves. */
function mailLabel({ hasFailed, isReminder, copies }: SentMail, { mail }: Visit['site']): Said {
  if (hasFailed) return historyWords.failedMail;
  if (mail !== 'outbox' && copies.some((one) => one.state === 'waiting'))
    return mail === 'none' ? historyWords.unsentMail : historyWords.waitingMail;
  return isReminder ? historyWords.reminder : historyWords.mail;
}

const mail: Source = async ({ ctx, lang, site }, record, limit) => {
  const w = inLang(historyWords, lang);
  const names = new Map(record.contacts.map((one) => [one.email, contactName(one)]));
  return (await readSentMail(ctx, record, limit)).map((sent) => {
    const recipients = sent.recipients.map((address) => names.get(address.toLowerCase()) ?? address);
    const origin = sent.view ?? listNames[sent.list ?? '']?.[lang];
    return {
      kind: 'mail',
      when: sent.at,
      label: mailLabel(sent, site)[lang],
      title: sent.subject,
      details: [
        recipients.length > 0 ? w.to(recipients.join(', ')) : w.erasedMail,
        origin ? w.from(origin) : null,
      ],
      copies: sent.copies,
      mandateId: sent.mandateId,
    };
  });
};

export const introductions: HistorySource = async ({ ctx, lang }, record, limit) =>
  (await readIntroductionsOf(ctx, record, limit)).map(({ at, name, organisation }) => ({
    kind: 'mail',
    when: at,
    label: historyWords.introduction[lang],
    title: [name, organisation].filter(Boolean).join(', '),
  }));

const surveyAnswers: Source = async ({ ctx, lang }, record, limit) =>
  (await readAnswersOf(ctx, record, limit)).map(({ id, at, name, state, campaignId, title }) => ({
    kind: 'survey',
    when: at,
    label: historyWords.answer[lang],
    title,
    path: `${surveysPath}/${campaignId}/reponses/detail/${id}`,
    details: [answerStates[state][lang], name && historyWords.by[lang](name)],
  }));

const valueLengthMax = 80;

/** « Commune : Sète → Mèze ». Nothing for a column that was removed since. */
function cellLines(cell: ChangedCell, fields: readonly Field[], lang: Lang): string[] {
  const field = fieldsByKey(fields, [cell.key]).get(cell.key);
  if (!field) return [];
  const text = (value: CellValue): string => {
    const shown = field.show(value, lang) || historyWords.blank[lang];
    return shown.length > valueLengthMax ? `${shown.slice(0, valueLengthMax).toWellFormed()}…` : shown;
  };
  const values = cell.before === null ? text(cell.value) : `${text(cell.before)} → ${text(cell.value)}`;
  return [`${field.label[lang]}${lang === 'fr' ? ' :' : ':'} ${values}`];
}

const changes: Source = async ({ ctx, lang }, record, limit) =>
  (await readChangesOf(ctx, record, limit)).map(({ at, mandateId, cells, isUndone }) => {
    const effect = cells.map(effectOf).find((one) => one !== 'edited') ?? 'edited';
    return {
      kind: 'change',
      when: at,
      label: historyWords[isRecordKey(effect) ? 'edited' : effect][lang],
      lines: effect === 'added' ? [] : cells.flatMap((cell) => cellLines(cell, record.fields, lang)),
      details: [isUndone ? historyWords.undone[lang] : null],
      mandateId,
    };
  });

const enteredValues: Source = async ({ ctx, lang }, record, limit) =>
  (await readEnteredValues(ctx, record, limit)).map(({ at, mandateId, isImport, keys }) => ({
    kind: 'change',
    when: at,
    label: historyWords[isImport ? 'imported' : 'edited'][lang],
    title: record.fields
      .filter((field) => keys.includes(field.key))
      .map((field) => field.label[lang])
      .join(', '),
    path: `/acteurs/${record.slug}/valeurs`,
    mandateId,
  }));

/** The last merge that is in force names the unpaid memberships that are duplicates today. */
const merges: Source = async (visit, record) => {
  const { ctx, lang } = visit;
  const all = await mergeHistory(ctx, record.slug);
  const last = all.findLast((one) => one.undone === null);
  const lines = last ? await droppedDues(visit, record.id) : [];
  return all.flatMap((one): HistoryEntry[] => {
    const { absorbed, survivor, at, undone } = one;
    const merge = { kind: 'change', title: `${absorbed.name} → ${survivor.name}` } as const;
    return [
      ...(undone ? [{ ...merge, when: undone.at, label: historyWords.separated[lang] }] : []),
      { ...merge, when: at, label: historyWords.merged[lang], ...(one === last && { lines }) },
    ];
  });
};

export const registerSources: readonly Source[] = [
  mail,
  introductions,
  surveyAnswers,
  merges,
  changes,
  enteredValues,
];
