import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedSoFar } from '#kit/fields/typed-so-far.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { summaryIn } from '#register/actors/actors/display.rules.ts';
import { Logo } from '#register/actors/logos/logo.component.tsx';
import { logoBytes } from '#register/actors/logos/queries.ts';
import { pngAddress } from '#register/actors/logos/rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { claimWords, correctedFieldNames } from '#register/actors/updates/claims.messages.ts';
import {
  type PageContent,
  pageAnswersOf,
  readPageEdit,
  withChanges,
} from '#register/actors/updates/page-answers.rules.ts';
import { pageFields } from '#register/actors/updates/page-fields.component.ts';
import { companyPath, introductionsTab } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { proposalWords } from '../link-proposals/messages.ts';
import { ownLinksTab } from '../link-proposals/rules.ts';
import { companyViews } from '../page-views/company.component.tsx';
import type { OwnPage } from './forms.page.ts';
import { confirmationForm, leavingForm } from './listing.page.ts';
import { ownPageWords } from './messages.ts';
import { type RefusedChange, refusedChanges } from './queries.ts';
import { hostOf } from './rules.ts';
import { wholePageForm } from './whole-form.page.ts';

/** The page with what was just typed, or else with what waits. */
async function previewContent({ visit, published, waiting, previewed }: OwnPage): Promise<PageContent> {
  if (!previewed) return withChanges(published, waiting);
  const posted = { ...visit, form: async () => previewed };
  const answers = await typedSoFar(pageFields(published.facts, visit.lang, 'company'), posted);
  return withChanges(published, readPageEdit(answers, published, await perimeterCodes(visit.ctx)).changes);
}

async function preview(page: OwnPage): Promise<VNode> {
  const { visit, logo, sentLogo, founders } = page;
  const { lang, company } = visit;
  const w = inLang(ownPageWords, lang);
  const content = await previewContent(page);
  const { name = '', summary_fr: fr, summary_en: en, website, commune } = pageAnswersOf(content);
  const summary = summaryIn({ summary: { fr: fr || null, en: en || null } }, lang);
  const shownLogo = sentLogo?.state === 'waiting' ? sentLogo : logo;
  // Inlined, because a logo that waits has no public address.
  const image = shownLogo && (await logoBytes(visit.ctx, shownLogo.sha256))?.toString('base64');
  const details = [commune, ...[website, ...content.links].map((url) => url && hostOf(url))].filter(Boolean);
  return (
    <>
      <div class="own-preview">
        {image ? (
          <img class="logo" data-size="large" src={pngAddress(image)} alt="" />
        ) : (
          <Logo name={name} logo={null} size="large" />
        )}
        <div>
          <h3>{name}</h3>
          {summary ? <p lang={summary.lang}>{summary.text}</p> : <p class="muted">{w.noSummary}</p>}
          {details.length > 0 && <p class="muted">{details.join(' · ')}</p>}
          {founders.length > 0 && (
            <p>
              <strong>{w.founders}</strong> {founders.map((one) => one.name).join(', ')}
            </p>
          )}
        </div>
      </div>
      <p>
        {company.isTeamOnly ? (
          w.notPublic
        ) : (
          <a href={visit.href(`/acteurs/${company.slug}`)}>{w.seePublic}</a>
        )}
      </p>
    </>
  );
}

async function notices({ visit, waiting, sentLogo, previewed }: OwnPage): Promise<VNode> {
  const { ctx, company, lang } = visit;
  const w = inLang(ownPageWords, lang);
  const names = [
    ...new Set(waiting.map(({ field }) => correctedFieldNames[field][lang])),
    ...(sentLogo?.state === 'waiting' ? [w.logo] : []),
  ];
  const nameOf = ({ field }: RefusedChange): string =>
    field === 'confirms' || field === 'withdraws' ? w[field] : correctedFieldNames[field][lang];
  const refusals = [...Map.groupBy(await refusedChanges(ctx.db, company), (one) => one.reason)].map(
    ([reason, own]) => w.refused(own.map(nameOf).join(', '), reason),
  );
  if (previewed) return <Notice kind="info" text={w.previewTyped} />;
  return (
    <>
      {names.length > 0 && <Notice kind="info" text={w.waiting(names.join(', '))} />}
      {[...refusals, ...(sentLogo?.state === 'refused' ? [w.logoRefused] : [])].map((text) => (
        <Notice key={text} kind="warning" text={text} />
      ))}
    </>
  );
}

interface PartProps {
  readonly name: 'introductions' | 'preview' | 'texts';
  readonly lang: Lang;
  readonly children: ComponentChildren;
}

function Part({ name, lang, children }: PartProps): VNode {
  return (
    <section class="stack" aria-labelledby={`own-${name}`}>
      <h2 id={`own-${name}`}>{ownPageWords[name][lang]}</h2>
      {children}
    </section>
  );
}

/** /mon-entreprise/page */
export async function drawOwnPage(frame: CompanyFrame, page: OwnPage): Promise<Response> {
  const { visit } = page;
  const { lang, company } = visit;
  const props = { visit, thing: page };
  return frame(visit, {
    title: ownPageWords.title[lang],
    body: (
      <>
        {await notices(page)}
        <Part name="preview" lang={lang}>
          {await preview(page)}
          <p>
            <a href={visit.href(companyPath(company, ownLinksTab))}>{proposalWords.title[lang]}</a>
          </p>
        </Part>
        <Part name="texts" lang={lang}>
          <wholePageForm.Form {...props} />
        </Part>
        {page.waiting.length === 0 && !page.previewed && (
          <details open={page.listingRequests.some((one) => one.kind === 'confirms')}>
            <summary>{ownPageWords.nothingToChange[lang]}</summary>
            <confirmationForm.Form {...props} />
          </details>
        )}
        {await companyViews(visit)}
        <Part name="introductions" lang={lang}>
          <p>
            <a href={visit.href(companyPath(company, introductionsTab))}>
              {ownPageWords.seeIntroductions[lang]}
            </a>
          </p>
        </Part>
        {company.reader.isManager && (
          <details open={page.listingRequests.some((one) => one.kind === 'withdraws')}>
            <summary>{claimWords.withdrawTitle[lang]}</summary>
            <leavingForm.Form {...props} />
          </details>
        )}
      </>
    ),
  });
}
