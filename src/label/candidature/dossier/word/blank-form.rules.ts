// What a call's blank Word form gives: questions to propose, and what to look for when it comes back filled in.
import { z } from 'zod';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import type { UploadedBlock } from '#kit/word/read-child.ts';
import { byLabel, hashOf, linesOf } from './form-answers.rules.ts';
import { formLines } from './form-lines.rules.ts';
import { type FormItem, formItems } from './form-questions.rules.ts';
import { isPlaceholder, lengthLimit } from './form-text.rules.ts';
import { findLabels, type Label } from './labels.rules.ts';
import { openForm } from './open-form.rules.ts';

const limits = { labels: 400, hashes: 300, help: 1_000 };

const blankLabel = z.object({
  text: z.string().max(1_000),
  /** The question that is proposed for it. Null for a title. */
  ask: z.string().max(1_000).nullable(),
  /** The form's instructions under it. */
  help: z.string().max(limits.help),
  depth: z.int().min(0).max(200),
  hashes: z.array(z.string().regex(/^\w{10}$/)).max(limits.hashes),
});

/** A `FormLabel` whose question the team has not confirmed yet. */
export type BlankLabel = z.infer<typeof blankLabel>;

export interface BlankForm {
  readonly items: readonly FormItem[];
  readonly labels: readonly BlankLabel[];
}

export function readBlankForm(blocks: readonly UploadedBlock[]): BlankForm {
  const items = formItems(formLines(blocks));
  const labelled = items.filter(({ kind }) => kind !== 'piece').slice(0, limits.labels);
  const sought = labelled.map(({ text, depth }): Label => ({ texts: [text], question: null, depth }));
  // It is cut as the filled form will be, so that the same lines have the same hashes.
  const parts = byLabel(openForm(blocks, findLabels(blocks, sought), true));
  const labels = [null, ...labelled].map((item, rank): BlankLabel => {
    const lines =
      parts.find(({ label }) => label === (sought[rank - 1] ?? null))?.content.flatMap(linesOf) ?? [];
    const { text = '', depth = 0 } = item ?? {};
    const ask = item?.kind === 'question' ? item.name : null;
    const remark = text.split(ask ?? '')[1]?.replace(/^[\s:：*]+/, '') || lengthLimit.exec(text)?.[0];
    const instructions = lines.filter(
      (line) => /paragraph|heading/.test(line.kind) && !isPlaceholder(line.text),
    );
    const help = ask === null ? '' : [remark ?? '', ...instructions.map((line) => line.text)].join(' ');
    return {
      text: text.toWellFormed(),
      ask,
      help: help.trim().slice(0, limits.help).toWellFormed(),
      depth,
      hashes: lines.slice(0, limits.hashes).map(hashOf),
    };
  });
  return { items, labels };
}

/** The labels that a page carried while the team checked the questions. Null if they are not such labels. */
export function readBlankLabels(json: string): BlankLabel[] | null {
  try {
    const labels = z
      .array(blankLabel)
      .min(1)
      .max(limits.labels + 1)
      .parse(parseBoundedJson(json));
    const isStorable = (text: string): boolean => text.isWellFormed() && !text.includes('\0');
    return labels.every(({ text, help }) => isStorable(text) && isStorable(help)) ? labels : null;
  } catch {
    return null;
  }
}
