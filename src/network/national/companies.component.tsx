import type { VNode } from 'preact';
import { inLang, type Lang, untranslated } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { holderPath } from '#proof/public.ts';
import { Logo, Marked } from '#register/parts.tsx';
import { type Domain, domains, statedWords } from '#register/public.ts';
import { networkPath, siteLink } from '../model/member.rules.ts';
import { measureNames, valueText, yearSpan } from '../model/messages.ts';
import { listedTotalRaised, minimumJobs } from '../model/totals.rules.ts';
import { type Company, type Listed, logoOf } from './companies.rules.ts';
import { companyWords } from './messages.ts';

/** Null for a sector that only a later release knows. */
export function sectorName(code: string, lang: Lang): string | null {
  return Object.hasOwn(domains, code) ? domains[code as Domain][lang] : null;
}

/** A text that opens the company's page on its territory's site. */
export function ProfileLink({ lang, row, text }: { lang: Lang; row: Listed; text: string | VNode }): VNode {
  const { url } = row.member;
  return url === null ? (
    <span>{text}</span>
  ) : (
    <a href={siteLink(url, `/acteurs/${row.slug}`, lang)}>{text}</a>
  );
}

export function CompanySearch({ visit, text = '' }: { visit: Visit; text?: string }): VNode {
  const w = inLang(companyWords, visit.lang);
  return (
    <search aria-labelledby="network-search">
      <form class="network-search no-print" method="get" action={visit.href(networkPath)}>
        <label id="network-search" for="network-q">
          {w.searchLabel}
        </label>
        <input
          id="network-q"
          type="search"
          name="q"
          value={text}
          maxlength={100}
          placeholder={w.searchHint}
        />
        <button class="button" type="submit">
          {w.search}
        </button>
      </form>
    </search>
  );
}

export function ChampionLogos({ lang, champions }: { lang: Lang; champions: readonly Company[] }): VNode {
  return (
    <ul class="network-logos">
      {champions.map(({ main }) => (
        <li key={`${main.memberId} ${main.slug}`}>
          <Logo name={main.name} logo={null} src={logoOf(main)} size="medium" />
          <ProfileLink lang={lang} row={main} text={main.name} />
          <small>{main.member.name}</small>
        </li>
      ))}
    </ul>
  );
}

function Credential({ lang, row: { champion, member } }: { lang: Lang; row: Listed }): VNode | null {
  if (!champion?.credential || member.url === null) return null;
  const { holder, isValid } = champion.credential;
  // Credentials have one address for a whole site, without a territory's prefix.
  const site = member.url.replace(/\/territoires\/.*/, '');
  return (
    <a
      class="badge"
      data-tone={isValid ? 'success' : 'warning'}
      href={siteLink(site, holderPath(holder), lang)}
    >
      {companyWords[isValid ? 'checked' : 'notValid'][lang]}
    </a>
  );
}

interface CardProps {
  readonly lang: Lang;
  readonly company: Company;
  readonly year: number;
  /** The search whose words are marked. */
  readonly query?: string;
}

export function ChampionCard({ lang, company, year, query = '' }: CardProps): VNode {
  const { main, listings } = company;
  const pitch = main.champion?.pitch;
  const jobs = minimumJobs(main, year);
  const raised = listedTotalRaised(main);
  // A stated total covers years that are not known.
  const years = main.details?.totalRaised ? [] : Object.keys(main.raised).map(Number);
  const span =
    years.length > 0 ? ` ${yearSpan({ first: Math.min(...years), last: Math.max(...years) })}` : '';
  const figures = [
    jobs && {
      name: `${measureNames.jobs[lang]} ${jobs.year}`,
      text: (jobs.isLowerBound ? '≥\u00a0' : '') + valueText('jobs', jobs.value, lang),
    },
    raised !== null && {
      name: main.details?.totalRaised ? statedWords.label[lang] : measureNames.raised[lang] + span,
      text: valueText('raised', raised, lang),
    },
  ].filter((one) => !!one);
  return (
    <li class="champion">
      <div class="logo-row">
        <Logo name={main.name} logo={null} src={logoOf(main)} />
        <div>
          <h3>
            <ProfileLink lang={lang} row={main} text={main.name} />
          </h3>
          <p class="card-meta">
            {[...new Set([main.commune, ...listings.map((one) => one.member.name)])]
              .filter(Boolean)
              .join(' · ')}
          </p>
        </div>
      </div>
      <ul class="tags">
        {main.sectors
          .flatMap((code) => sectorName(code, lang) ?? [])
          .map((name) => (
            <li key={name} class="tag">
              {name}
            </li>
          ))}
      </ul>
      {pitch && (
        <p class="champion-pitch" lang={untranslated(pitch, lang)}>
          <Marked text={pitch[lang]} query={query} isExcerpt={query !== ''} />
        </p>
      )}
      {figures.length > 0 && (
        <dl class="champion-figures">
          {figures.map(({ name, text }) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>
                <strong>{text}</strong>
              </dd>
            </div>
          ))}
        </dl>
      )}
      <div class="champion-links">
        <Credential lang={lang} row={listings.find((one) => one.champion?.credential?.isValid) ?? main} />
      </div>
    </li>
  );
}
