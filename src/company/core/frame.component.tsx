// The frame of a company's own pages.
import type { ComponentChildren } from 'preact';
import { addressIn, type Said } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { Tabs } from '#kit/ui/page-head.tsx';
import { Logo } from '#register/parts.tsx';
import { actorLogos, type CompanyVisit, companyHomePath, companyPath } from '#register/public.ts';
import { companyWords } from './messages.ts';

/** By their address under /mon-entreprise. */
const tabs: readonly (readonly [page: string, label: Said])[] = [
  ['', companyWords.home],
  ['/page', companyWords.page],
  ['/chiffres', companyWords.figures],
  ['/besoins', companyWords.needs],
  ['/adhesion', companyWords.membership],
  ['/equipe', companyWords.people],
  ['/historique', companyWords.history],
];

export interface CompanyPageOptions extends Pick<PageOptions, 'title' | 'status'> {
  readonly body: ComponentChildren;
}

/** A page under the company's name and tabs, in one column. Its body's headings start at h2. */
export async function companyPage(visit: CompanyVisit, options: CompanyPageOptions): Promise<Response> {
  const { company, lang } = visit;
  const logo = (await actorLogos(visit.ctx, [company.slug])).get(company.slug);
  const current = tabs.findLast(([path]) => visit.path.startsWith(companyHomePath + path));
  return page(visit, {
    ...options,
    title: `${options.title} · ${company.name}`,
    layout: 'company page',
    body: (
      <>
        <header class="company-head">
          <Logo name={company.name} logo={logo} size="medium" />
          <div>
            <p class="page-kicker">{companyWords.title[lang]}</p>
            <h1>{company.name}</h1>
          </div>
        </header>
        {company.others.length > 0 && (
          <p class="company-others">
            {companyWords.others[lang]}{' '}
            {company.others.map((other) => (
              <a key={other.id} href={addressIn(lang, companyPath(other))}>
                {other.name}
              </a>
            ))}
          </p>
        )}
        <Tabs
          visit={visit}
          tabs={tabs
            .filter(([path]) => isOffered(visit.ctx, { path: companyHomePath + path }))
            .map((tab) => ({
              path: companyPath(company, tab[0]),
              label: tab[1][lang],
              current: tab === current,
            }))}
        />
        {options.body}
        <p class="company-row-details">
          <a href={visit.href('/mon-espace?guide=company')}>{companyWords.guide[lang]}</a>
        </p>
      </>
    ),
  });
}
