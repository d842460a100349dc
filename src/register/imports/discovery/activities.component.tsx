import { Fragment, type VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { activityName, type Nomenclature, nomenclatureOf, type WiderCode } from './activities.rules.ts';
import { nafWords } from './messages.ts';

const inseePages: Readonly<Record<Nomenclature, string>> = {
  NAFRev2: 'https://www.insee.fr/fr/metadonnees/nafr2/',
  NAF2025: 'https://www.insee.fr/fr/metadonnees/naf2025/',
};

/** What NAF is, and where to look up a code. */
export function AboutNaf({ lang }: { lang: Lang }): VNode {
  const w = inLang(nafWords, lang);
  return (
    <p class="field-hint">
      {w.about} {w.lookUp}{' '}
      <a href={inseePages.NAFRev2} rel="noreferrer">
        {w.NAFRev2}
      </a>
      ,{' '}
      <a href={inseePages.NAF2025} rel="noreferrer">
        {w.NAF2025}
      </a>
      .
    </p>
  );
}

/** What a wider code takes from the criteria, and what it adds to them. */
export function WiderHint({ lang, wider }: { lang: Lang; wider: WiderCode }): VNode {
  const w = inLang(nafWords, lang);
  return (
    <>
      {w.chosen} <Activities lang={lang} codes={wider.chosen} />. {w.alsoCovers}{' '}
      <Activities lang={lang} codes={wider.others} />.
      {!activityName(wider.code) && (
        <>
          {' '}
          {w.definition} <InseeLink code={wider.code} />.
        </>
      )}
    </>
  );
}

function Activities({ lang, codes }: { lang: Lang; codes: readonly string[] }): VNode {
  return (
    <>
      {codes.map((code, rank) => {
        const name = activityName(code)?.[lang];
        return (
          <Fragment key={code}>
            {rank > 0 && ', '}
            {name ? `${name} (${code})` : <InseeLink code={code} />}
          </Fragment>
        );
      })}
    </>
  );
}

function InseeLink({ code }: { code: string }): VNode {
  return (
    <a href={`${inseePages[nomenclatureOf(code)]}sousClasse/${code}`} rel="noreferrer">
      {code}
    </a>
  );
}
