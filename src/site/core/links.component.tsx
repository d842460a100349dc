import type { VNode } from 'preact';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Deferred } from '#kit/ui/deferred.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { pageNames } from './editor.messages.ts';
import { linkWords } from './links.messages.ts';
import { linksTo } from './links.queries.ts';
import { type PageName, pages } from './page.rules.ts';
import { sitePath, siteState } from './site.queries.ts';

const namedMax = 50;

/** Before these pages, posts or events are withdrawn: what links to them. */
export function LinksTo({ visit, ids }: { readonly visit: Visit; readonly ids: readonly string[] }): VNode {
  const draw = async (): Promise<VNode | null> => {
    const { lang } = visit;
    const w = inLang(linkWords, lang);
    const [sources, state] = [await linksTo(visit, ids), await siteState(visit.ctx)];
    if (sources.length === 0) return null;
    const items = sources.slice(0, namedMax).map(({ territoryId, place, title }) => {
      const owner = state.territories.find((one) => one.id === territoryId);
      const fixed = Object.hasOwn(pages, place) ? (place as PageName) : undefined;
      const path = sitePath(state, owner, title ? place : pages[fixed ?? 'home'].path);
      return (
        <li key={`${territoryId} ${place}`}>
          <a href={addressIn(lang, path)}>{(title ?? (fixed ? pageNames[fixed] : linkWords.menu))[lang]}</a>
          {owner && owner.id !== visit.ctx.territory?.id && ` (${owner.name})`}
        </li>
      );
    });
    return (
      <Notice kind="warning" title={w.linkedFrom} text={w.linksHidden}>
        <ul>
          {items}
          {sources.length > namedMax && <li>{w.others(sources.length - namedMax)}</li>}
        </ul>
      </Notice>
    );
  };
  return <Deferred visit={visit} draw={draw} />;
}
