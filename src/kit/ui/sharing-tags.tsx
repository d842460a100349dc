import type { VNode } from 'preact';
import { languages } from '../base/i18n.ts';
import { canonicalUrl } from '../http/canonical.ts';
import { embedOf } from '../http/embeds.ts';
import type { Visit } from '../http/visit.ts';
import { previewSize } from './preview-image.ts';

const locales = { fr: 'fr_FR', en: 'en_GB' } as const;

export interface SharedImage {
  readonly url: string;
  readonly type: string;
  readonly width: number;
  readonly height: number;
  readonly alt: string;
}

function siteImage({ site, href }: Visit, path: string): SharedImage | null {
  if (!site.previewPath) return null;
  const page = encodeURIComponent(path).replaceAll('%2F', '/');
  const url = `${site.publicUrl}${href(site.previewPath)}?page=${page}`;
  return { url, type: 'image/png', ...previewSize, alt: site.identity.name };
}

interface Props {
  readonly visit: Visit;
  readonly title: string;
  readonly description: string | undefined;
  readonly listedAt?: string | undefined;
  readonly image?: SharedImage | null | undefined;
}

/** What search engines and link previews read in a page's head. */
export function SharingTags({ visit, title, description, listedAt, image: own }: Props): VNode {
  const { site, lang } = visit;
  const url = canonicalUrl(visit, lang);
  const image = own ?? siteImage(visit, listedAt ?? visit.path);
  return (
    <>
      <link rel="canonical" href={url} />
      {languages.map((one) => (
        <link key={one} rel="alternate" hreflang={one} href={canonicalUrl(visit, one)} />
      ))}
      <link rel="alternate" hreflang="x-default" href={canonicalUrl(visit, 'en')} />
      {embedOf(visit.path) && (
        <link
          rel="alternate"
          type="application/json+oembed"
          href={`${site.publicUrl}/oembed?${new URLSearchParams({ url, format: 'json' })}`}
          title={title}
        />
      )}
      <meta property="og:type" content="website" />
      <meta property="og:site_name" content={site.identity.name} />
      <meta property="og:title" content={title} />
      {description && <meta property="og:description" content={description} />}
      <meta property="og:url" content={url} />
      <meta property="og:locale" content={locales[lang]} />
      {image && (
        <>
          <meta property="og:image" content={image.url} />
          <meta property="og:image:type" content={image.type} />
          <meta property="og:image:width" content={String(image.width)} />
          <meta property="og:image:height" content={String(image.height)} />
          <meta property="og:image:alt" content={image.alt} />
          <meta name="twitter:card" content="summary_large_image" />
        </>
      )}
    </>
  );
}
