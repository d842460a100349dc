import { MarksKey } from '#evidence/parts.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { inLang } from '#kit/i18n.ts';
import { mayWithAny } from '#kit/viewer.ts';
import { factFormWords, factWords } from '../fact-words.ts';
import { SheetTable } from '../parts/fact-sheets.tsx';
import { fundingCrumb, fundingPage } from '../parts/funding-page.tsx';
import { LookForm } from '../parts/look-form.tsx';
import type { FactSheet } from '../rules/fact-sheet.ts';
import { factsPath } from '../rules/paths.ts';
import { readLook } from '../rules/read-look.ts';
import { fundingPermissions } from '../rules/rights.ts';
import { listFactSheets } from '../views/list-fact-sheets.ts';

/** GET /financements/faits */
export const showFacts: Screen = async (visit) => {
  const w = inLang(factWords, visit.lang);
  const look = readLook(visit);
  const mayWrite = mayWithAny(visit.viewer, fundingPermissions, 'facts.write');
  const sheets = (await listFactSheets(visit.ctx)).filter((one) => mayWrite || one.facts.length > 0);
  return fundingPage(visit, {
    title: w.title,
    lead: sheets.length > 0 ? w.lead : w.none,
    crumbs: [fundingCrumb(visit.lang)],
    status: look.status,
    actions: mayWrite ? [{ path: `${factsPath}/nouvelle`, label: factFormWords.create[visit.lang] }] : [],
    body: sheets.length > 0 && (
      <>
        <LookForm visit={visit} look={look} label={w.whoManaged} />
        <MarksKey visit={visit} />
        {sheets.map((one) => (
          <div key={one.slug} class="stack" data-gap="small">
            <SheetTable visit={visit} sheet={one} day={look.day} />
            {mayWrite && <SheetButtons visit={visit} sheet={one} />}
          </div>
        ))}
        <p>
          <a href={visit.href('/international')}>{w.funnel}</a>
        </p>
      </>
    ),
  });
};

function SheetButtons({ visit: { lang, href }, sheet }: { visit: Visit; sheet: FactSheet }) {
  const forms = { ajout: factFormWords.add, modification: factFormWords.edit };
  return (
    <p class="row no-print">
      {sheet.facts.length === 0 && <strong>{sheet.name[lang]}</strong>}
      {Object.entries(forms).map(([noun, label]) => (
        <a
          key={noun}
          class="button"
          data-kind="secondary"
          href={href(`${factsPath}/${sheet.slug}/${noun}`)}
          aria-label={`${label[lang]}, ${sheet.name[lang]}`}
        >
          {label[lang]}
        </a>
      ))}
    </p>
  );
}
