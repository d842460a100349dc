import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { needFilterLabels } from '#register/actors/needs/need.rules.ts';
import { readNeeds } from '#register/actors/needs/queries.ts';
import { NeedSummary } from '#register/for-companies/needs/list.component.tsx';
import { needWords } from '#register/for-companies/needs/messages.ts';
import { Block, type BlockProps } from './block.component.tsx';
import { needsForm } from './forms.page.ts';

/** Null for a closed organisation that had none. */
export async function needsBlock({ visit, record, level }: BlockProps): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const w = inLang(needWords, lang);
  const day = civilDay(ctx.now());
  const needs = (await readNeeds(ctx, [record.id])).get(record.id)?.needs ?? [];
  const isClosed = isClosedOn(record.activeUntil, day);
  if (isClosed && needs.length === 0) return null;
  return (
    <Block id="record-needs" title={needFilterLabels.need[lang]} level={level}>
      {isClosed && <p class="muted">{w.closed}</p>}
      {needs.length > 0 && (
        <ul class="record-rows">
          {needs.map((need) => (
            <li key={need.kind}>
              <NeedSummary need={need} lang={lang} day={day} />
            </li>
          ))}
        </ul>
      )}
      <div class="record-add">
        <needsForm.Form
          visit={visit}
          thing={{ actor: record, needs }}
          folded={needs.length > 0 ? w.edit : w.add}
        />
      </div>
    </Block>
  );
}
