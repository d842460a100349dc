// What the public header and the workspace shell have in common.

import { Fragment, type VNode } from 'preact';
import { addressIn, inLang, languages } from '../base/i18n.ts';
import { roleNames } from '../context/viewer.ts';
import { frameWords } from '../http/messages.ts';
import { personAuthor } from '../http/unsent/typing.ts';
import type { Visit } from '../http/visit.ts';
import { roleWithOrganisation } from './organisation-name.ts';

/** The mark: a lit summit on two carried strata. Inline, so that its ink follows the text colour. */
export function BrandMark() {
  return (
    <svg class="brand-mark" viewBox="0 0 32 32" aria-hidden="true">
      <path class="brand-lit" d="M18 1 27 11H5L11.5 5.5 14 7.2z" />
      <path
        class="brand-ink"
        fill-rule="evenodd"
        d="M3 12.5h26v8H3zM10.5 14.1a2.4 2.4 0 1 0 0 4.8 2.4 2.4 0 0 0 0-4.8zM21.5 14.1a2.4 2.4 0 1 0 0 4.8 2.4 2.4 0 0 0 0-4.8z"
      />
      <path class="brand-ink" fill-rule="evenodd" d="M6 22h20v9H6zM11 25.6h10v1.8H11z" />
    </svg>
  );
}

export function Brand({ visit, path }: { visit: Visit; path: string }): VNode {
  const { name, signature, logo, hidesName } = visit.site.identity;
  return (
    <a class="brand" href={visit.href(path)}>
      {logo ? <img class="brand-logo" src={logo} alt="" /> : <BrandMark />}
      <span class={logo && hidesName && !visit.site.menu ? 'visually-hidden' : 'brand-text'}>
        <span class="brand-name">{name}</span> {signature && <span class="brand-territory">{signature}</span>}
      </span>
    </a>
  );
}

/** The line that says under which mandate one acts: every act is signed with it. */
export function ActingAs({ visit }: { visit: Visit }) {
  const w = inLang(frameWords, visit.lang);
  const { viewer } = visit;
  if (viewer.personId === null) return null;
  const acting = viewer.acting ?? visit.person?.mandates.find((one) => one.role === 'territory_writer');
  return (
    <p class="acting-as">
      {w.actingAs} <strong>{viewer.name}</strong>,{' '}
      {acting
        ? roleWithOrganisation(roleNames[acting.role][visit.lang], acting.organisationName)
        : w.noMandate}
      .
    </p>
  );
}

/** A phone shows the short text; screen readers always get the long one. */
export function DemoBanner({ visit: { lang, site } }: { visit: Visit }): VNode {
  const copy = site.isCopy ? frameWords.testCopy : null;
  return (
    <p class="demo-banner" data-short={(copy ?? frameWords.demoShort)[lang]}>
      <span>{(copy ?? frameWords.demo)[lang]}</span>
    </p>
  );
}

/** Leads to the example's story, where there is one. */
export function StoryLink({ visit }: { readonly visit: Visit }): VNode | null {
  const { story } = visit.site;
  if (!story) return null;
  return (
    <a class="button" href={visit.href(story.path)} data-story-link>
      {frameWords.playStory[visit.lang]}
    </a>
  );
}

export function SignOut({ visit }: { visit: Visit }): VNode {
  return (
    <form method="post" action={visit.href('/sortie')} data-author={personAuthor(visit.viewer.personId)}>
      <button class="button" data-kind="quiet" type="submit">
        {frameWords.signOut[visit.lang]}
      </button>
    </form>
  );
}

const languageNames = { fr: 'Français', en: 'English' } as const;

export function LanguageSwitch({ visit }: { visit: Visit }): VNode {
  const path = visit.address + visit.url.search;
  return (
    <p class="lang-switch">
      {languages.map((lang) => (
        <Fragment key={lang}>
          <a
            href={addressIn(lang, path)}
            lang={lang}
            hreflang={lang}
            aria-current={lang === visit.lang ? 'true' : undefined}
          >
            {languageNames[lang]}
          </a>{' '}
        </Fragment>
      ))}
    </p>
  );
}
