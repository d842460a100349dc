import type { VNode } from 'preact';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { preparationPath } from '../agenda/request.page.ts';
import { type Draft, noteOf } from '../model/draft.rules.ts';
import { convocationWords as w } from './messages.ts';

/** The names in an item's note that must not become public. The routes supply it, since the council does not import the label. */
export type WithheldNames = (ctx: Ctx, subject: string, note: string) => Promise<readonly string[]>;

export async function withheldNameWarnings(
  { ctx, lang, href }: Visit,
  draft: Draft,
  withheldNames: WithheldNames,
): Promise<VNode[]> {
  const warnings: VNode[] = [];
  for (const item of draft.items) {
    const note = noteOf(item)?.text;
    const names = item.subject && note ? await withheldNames(ctx, item.subject, note) : [];
    if (names.length > 0)
      warnings.push(
        <Notice key={item.id} kind="warning" text={w.withheldNames[lang](item.rank, names.join(', '))}>
          <p>
            <a href={href(preparationPath(draft.slug, '#ordre-du-jour'))}>{w.correctNote[lang]}</a>
          </p>
        </Notice>,
      );
  }
  return warnings;
}
