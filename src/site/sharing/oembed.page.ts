import { addressIn } from '#kit/base/i18n.ts';
import { splitScope } from '#kit/context/scope.ts';
import { json } from '#kit/http/answers.ts';
import { canonicalQuery } from '#kit/http/canonical.ts';
import { attributeText, embedOf, frameCode, frameHeight } from '#kit/http/embeds.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { identityOf, siteState } from '../core/site.queries.ts';

const widest = 1200;

function atMost(usual: number, asked: string | null): number {
  return /^[1-9]\d{0,5}$/.test(asked ?? '') ? Math.min(usual, Number(asked)) : usual;
}

/** GET /oembed?url=&maxwidth=&maxheight=&format=json: https://oembed.com. The address is only parsed, never fetched. */
export const showOembed: Screen = async ({ ctx, site: { publicUrl }, url: { searchParams } }) => {
  // The specification names two formats, and 501 for the one that a provider lacks.
  if (searchParams.get('format') === 'xml')
    return json({ error: 'FORMAT_UNSUPPORTED', message: 'Only format=json is offered.' }, 501);
  const asked = searchParams.get('url') ?? '';
  const url = found(URL.canParse(asked, publicUrl) ? new URL(asked, publicUrl) : null);
  if (url.origin !== new URL(publicUrl).origin) throw new Stop('NOT_FOUND');
  const lang = url.pathname.startsWith('/en/') ? 'en' : 'fr';
  const address = lang === 'en' ? url.pathname.slice('/en'.length) : url.pathname;
  const { slug, path } = splitScope(address);
  const embed = found(embedOf(path));
  const state = await siteState(ctx);
  const territory = slug === null ? state.root : found(state.territories.find((one) => one.slug === slug));
  const { name } = identityOf(state, territory ?? undefined);
  const title = `${embed.title[lang]} · ${name}`;
  const query = canonicalQuery(url.searchParams);
  const frame = addressIn(lang, address.slice(0, -path.length) + embed.frame) + query;
  const width = atMost(widest, searchParams.get('maxwidth'));
  const height = atMost(frameHeight, searchParams.get('maxheight'));
  // WordPress sizes a frame only if such a quotation precedes it, and then hides the quotation.
  const link = `<blockquote class="wp-embedded-content"><a href="${attributeText(publicUrl + url.pathname + query)}">${attributeText(title)}</a></blockquote>`;
  return json({
    version: '1.0',
    type: 'rich',
    title,
    provider_name: name,
    provider_url: publicUrl,
    width,
    height,
    html: link + frameCode({ publicUrl, address: frame, title, width, height }),
  });
};
