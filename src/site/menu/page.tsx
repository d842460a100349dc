import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { IconName } from '#kit/ui/icons/icon.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { requireEditor } from '../core/editor.actions.ts';
import { menuPaths } from '../core/menu.rules.ts';
import type { ArrangedEntry } from '../core/menu-choices.rules.ts';
import { asVisitor, SitePreview } from '../core/preview.component.tsx';
import { showPage } from '../pages/public.page.tsx';
import { type EditedMenu, editForm, linkForm, moveForm } from './forms.page.ts';
import { menuWords } from './messages.ts';

const icons = { up: 'up', down: 'down', show: 'eye', hide: 'eyeOff', remove: 'close' } satisfies Record<
  string,
  IconName
>;

function buttonsOf(visit: Visit, entry: ArrangedEntry, list: readonly ArrangedEntry[]): Button[] {
  const isHidden = entry.state === 'hidden';
  const applies = {
    up: !isHidden && entry !== list[0],
    down: !isHidden && entry !== list.at(-1),
    show: entry.state !== 'shown',
    hide: !isHidden,
    remove: entry.choice.address !== undefined,
  };
  return (Object.keys(icons) as (keyof typeof icons)[])
    .filter((way) => applies[way])
    .map((way) => ({ label: menuWords[way][visit.lang], icon: icons[way], name: 'way', value: way }));
}

interface ListProps {
  readonly visit: Visit;
  readonly edited: EditedMenu;
  readonly list: readonly ArrangedEntry[];
}

function Entries({ visit, edited, list }: ListProps): VNode {
  return (
    <ul class="menu-entries" data-keep-focus>
      {list.map((entry) => {
        const thing = { ...edited, choice: entry.choice };
        const label = entry.label[visit.lang];
        return (
          <li key={entry.key} id={`entry-${slugOf(entry.key)}`}>
            <editForm.Form visit={visit} thing={thing} folded={label} />
            <moveForm.Form visit={visit} thing={thing} about={label} button={buttonsOf(visit, entry, list)} />
            {entry.state === 'empty' && <small>{menuWords.empty[visit.lang]}</small>}
          </li>
        );
      })}
    </ul>
  );
}

export function drawMenu(visit: Visit, edited: EditedMenu): Response {
  const w = inLang(menuWords, visit.lang);
  const { menu, entries } = edited;
  const hidden = entries.filter((one) => one.state === 'hidden');
  return page(visit, {
    title: menu === 'footer' ? w.footer : w.title,
    heading: { lead: w.lead },
    tabs: (['header', 'footer'] as const).map((name) => ({ path: menuPaths[name], label: w[name] })),
    body: (
      <>
        <Card id="entrees" title={w.shown}>
          <Entries visit={visit} edited={edited} list={entries.filter((one) => one.state !== 'hidden')} />
          <linkForm.Form visit={visit} thing={edited} />
          {menu === 'footer' && <p class="muted">{w.legalPages}</p>}
        </Card>
        {hidden.length > 0 && (
          <Card id="masquees" title={w.hidden}>
            <Entries visit={visit} edited={edited} list={hidden} />
          </Card>
        )}
      </>
    ),
    side: (
      <SitePreview
        visit={visit}
        href={visit.href(menuPaths.preview)}
        section={menu === 'footer' ? 'site-footer' : undefined}
      />
    ),
  });
}

/** The published home page, as a visitor gets it. */
export const showHomePreview: Screen = async (visit) => {
  await requireEditor(visit.ctx, visit.viewer, 'page.edit');
  return showPage('home')(asVisitor(visit, '/'));
};
