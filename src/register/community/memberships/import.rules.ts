// What an import of members would change: the rows of one membership are combined, then compared with what is recorded.

import { personWords } from '#kit/imports/messages.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import { type ImportQuestion, questionName } from '#kit/imports/questions.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { describe, planCancelled, planRecorded, withTerms } from './import/changes.rules.ts';
import { apart, settled } from './import/combining.rules.ts';
import {
  type Entry,
  type Group,
  type ImportedMembership,
  nameOf,
  newPrefix,
  type Planning,
  type Recorded,
} from './import/entries.rules.ts';
import { groupsOf } from './import/grouping.rules.ts';
import { ReceivedTotals, withPartPayment } from './import-received.rules.ts';
import { questions } from './import-words.rules.ts';
import { MemberIndex } from './rules.ts';

/** More memberships than this under one question, and it is asked once for all. */
const separateMax = 10;

/** What a file's amounts mean is usually the same in every row. */
const sharedQuestions = ['instalment', 'total-or-instalment'];

/** One question for the memberships that have the same options. */
function forAll(question: ImportQuestion): ImportQuestion {
  const { name, options } = question;
  return {
    ...question,
    name: questionName(name, ...options.map((one) => one.value)),
    options: [...options, { value: 'each', label: questions.each }],
  };
}

export function planImport(recorded: Recorded, file: ImportFile): ImportPlan<ImportedMembership> {
  const { lang, ask } = file;
  const rows: PreviewRow[] = [];
  const repeated: ImportedMembership[] = [];
  const groups = groupsOf(recorded, file, rows, repeated);
  const deleted = new MemberIndex(recorded.deleted);
  const counts = new Map<string, number>();
  const plan: Planning = {
    ...recorded,
    lang,
    totals: new ReceivedTotals(lang),
    repeated,
    askAbout: ({ row }, question, facts) => {
      const who = `${nameOf(row)}, ${row.year}`;
      const isShared = groups.length > 1 && sharedQuestions.includes(question.name);
      const shared = isShared ? ask(forAll(question), `${who} (${facts})`) : 'each';
      if (shared !== 'each') return shared;
      const count = (counts.get(question.name) ?? 0) + 1;
      counts.set(question.name, count);
      const name = count > separateMax ? question.name : questionName(question.name, who, row.email ?? '');
      return ask({ ...question, name }, `${who} (${facts})`);
    },
    note: ({ row }, entries, outcome, detail) => {
      for (const { line } of entries)
        rows.push({
          line,
          name: nameOf(row),
          outcome,
          detail: typeof detail === 'string' ? detail : detail[lang],
        });
    },
  };
  const planOne = (group: Group, given: Entry): ImportedMembership | [] => {
    const entry = withPartPayment(given, nameOf(group.row), ask, lang);
    if (!group.row.id.startsWith(newPrefix)) return planRecorded(group, entry, plan) ?? [];
    const wasDeleted = deleted.find(group.row).some((one) => one.year === group.row.year);
    if (wasDeleted && ask(personWords.addAgain, nameOf(group.row)) !== 'yes') {
      plan.note(group, [entry], 'skipped', personWords.removedSince);
      return [];
    }
    const imported = {
      category: entry.category,
      duesCents: entry.duesCents,
      paid: entry.paid ?? entry.askPaid(),
    };
    const row = { ...withTerms(group, entry, imported, plan), imported };
    plan.note(group, [entry], 'added', [describe(row, lang), ...plan.totals.add(entry, row)].join('. '));
    return row;
  };
  const items = groups.flatMap((group) => {
    const entries = settled(group, plan);
    if (entries.length === 0) return planCancelled(group, plan) ?? [];
    return apart(group, entries).flatMap(([own, entry]) => planOne(own, entry));
  });
  return { items, repeated: plan.repeated, rows, notes: plan.totals.notes };
}
