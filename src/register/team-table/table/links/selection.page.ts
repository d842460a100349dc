import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import type { RelationType } from '#register/actors/core/vocabulary.rules.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { outwardNames } from '#register/actors/links/links.rules.ts';
import { linkWords } from '#register/actors/links/messages.ts';
import { giveValue } from '../bulk.actions.ts';
import { selectionTable } from '../list.page.tsx';
import { selectedLinkWords as words } from './messages.ts';

interface Answers {
  readonly type: RelationType;
  readonly to: string;
  readonly mode: 'add' | 'remove';
}

/** /territoire/acteurs/selection/liens */
export const selectionLinksForm: ActScreens = bulkFieldForm<StoredActor, Answers>({
  load: async (visit) => {
    const w = inLang(words, visit.lang);
    const list = await selectionTable(visit);
    return {
      list,
      applies: () => true,
      fields: ask.group<Answers>({
        type: ask.choice(linkWords.type, outwardNames),
        to: ask.text(linkWords.to, { hint: linkWords.toHint, max: 300 }),
        mode: ask.choice(words.mode, { add: words.add, remove: words.remove }, { kind: 'radio' }),
      }),
      page: { title: w.title, lead: w.lead, values: { mode: 'add' }, button: w.save },
      act: async (request, rows, { values: { type, to, mode }, key }) => {
        const cell = { column: `link_${type}`, text: to, mode };
        const done = await giveValue(request, { rows, cell, lang: request.lang, once: key });
        if (!done.ok) return done;
        const { changeId, counts, detail } = done.value;
        if (changeId === null && detail.fault !== null)
          return refuse({ field: 'to', code: 'VALUE_REFUSED', sentence: detail.fault });
        return ok(counts.edited ?? 0);
      },
    };
  },
  refusals: {},
});
