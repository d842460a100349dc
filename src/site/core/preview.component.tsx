import type { VNode } from 'preact';
import { addressIn, inLang, languages } from '#kit/base/i18n.ts';
import { nobody } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';

const words = {
  title: { fr: 'Aperçu de la page', en: 'Preview of the page' },
  phone: { fr: 'Téléphone', en: 'Phone' },
  open: { fr: 'Ouvrir l’aperçu', en: 'Open the preview' },
  fr: { fr: 'Aperçu en français', en: 'Preview in French' },
  en: { fr: 'Aperçu en anglais', en: 'Preview in English' },
} as const;

interface Props {
  readonly visit: Visit;
  /** As `visit.href` gives it. Its route has `preview: true`. */
  readonly href: string;
  /** The `data-section` of the part to outline and scroll to. */
  readonly section?: string | undefined;
}

/** A public page in a frame, at two widths and in both languages. Without scripts it is a link. */
export function SitePreview({ visit, href, section }: Props): VNode {
  const w = inLang(words, visit.lang);
  const french = href.replace(/^\/en(?=\/)/, '');
  return (
    <div class="site-preview no-print" data-shown={section}>
      <div class="site-preview-tools">
        <button type="button" class="tool" data-phone="" aria-pressed="false">
          <Icon name="smartphone" />
          {w.phone}
        </button>
        {languages.map((lang) => (
          <button
            key={lang}
            type="button"
            class="tool"
            data-address={addressIn(lang, french)}
            aria-pressed={lang === visit.lang}
            title={w[lang]}
          >
            {lang.toUpperCase()}
          </button>
        ))}
        <a class="tool" href={href} target="_blank" rel="noopener">
          <Icon name="external" />
          {w.open}
        </a>
      </div>
      <div class="site-preview-stage">
        <iframe title={w.title} src={href} tabindex={-1} />
      </div>
    </div>
  );
}

/** The request that a visitor without an account would make for the page at `path`, for a preview's screen. */
export function asVisitor(visit: Visit, path: string): Visit {
  const url = new URL(visit.href(path), visit.url);
  return {
    ...visit,
    url,
    path,
    address: url.pathname.replace(/^\/en(\/|$)/, '/'),
    viewer: nobody,
    person: nobody,
    ctx: { ...visit.ctx, requester: nobody },
    site: { ...visit.site, menu: undefined, story: visit.site.story && { ...visit.site.story, bar: null } },
  };
}
