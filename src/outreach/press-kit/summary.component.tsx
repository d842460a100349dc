import type { VNode } from 'preact';
import { inLang, untranslated } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { FindingCard, Logo } from '#register/parts.tsx';
import { logoPath } from '#register/public.ts';
import { missionPath } from '../core/access.rules.ts';
import { whereAndWhen } from '../core/trip.messages.ts';
import { pressSettingsWords } from '../press/messages.ts';
import { all } from './blocks.component.ts';
import { companiesTitle, type PressKit } from './document.component.ts';
import { featuredIn } from './featured.component.ts';

export function PressCompanies({ kit }: { kit: PressKit }): VNode | null {
  const { lang, href } = kit.visit;
  const w = inLang(all, lang);
  const featured = featuredIn(kit);
  const areChampions = kit.known.champions.length > 0 && kit.network.companies.length === 0;
  if (featured.length === 0) return null;
  return (
    <section aria-labelledby="entreprises">
      <h2 id="entreprises">{areChampions ? w.champions : companiesTitle(kit)}</h2>
      <ul class="champions">
        {featured.map(({ name, path, detail, pitch, logo }) => (
          <li key={path ?? name} class="champion">
            <div class="logo-row">
              <Logo name={name} logo={logo} />
              <div>
                <h3>{path ? <a href={href(path)}>{name}</a> : name}</h3>
                <p class="card-meta">{detail}</p>
              </div>
            </div>
            {pitch && (
              <p class="champion-pitch" lang={pitch.lang === lang ? undefined : pitch.lang}>
                {pitch.text}
              </p>
            )}
            {logo && (
              <p class="champion-links no-print">
                <a href={logoPath(logo.sha256)} download={`${slugOf(name)}.png`}>
                  {w.logo}
                  <span class="visually-hidden">, {name}</span>
                </a>
              </p>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

export function PressFindings({ kit: { visit, known, network } }: { kit: PressKit }): VNode | null {
  if (network.figures || known.findings.length === 0) return null;
  return (
    <section aria-labelledby="constats">
      <h2 id="constats">{all.findings[visit.lang]}</h2>
      <div class="columns">
        {known.findings.map((one, rank) => (
          <FindingCard key={one.key} finding={one} noteNumber={rank + 1} lang={visit.lang} />
        ))}
      </div>
    </section>
  );
}

export function PressContact({ kit }: { kit: PressKit }): VNode | null {
  const { name, email, phone } = kit.known.settings;
  if (!email) return null;
  return (
    <section class="champion-membership" aria-labelledby="contact">
      <div>
        <h2 id="contact">{pressSettingsWords.contact[kit.visit.lang]}</h2>
        <p>
          {name && `${name} · `}
          <a href={`mailto:${email.split('@').map(encodeURIComponent).join('@')}`}>{email}</a>
          {phone && ` · ${phone}`}
        </p>
      </div>
    </section>
  );
}

export function RecentMission({ kit: { visit, recent } }: { kit: PressKit }): VNode | null {
  const { lang, href } = visit;
  if (!recent) return null;
  return (
    <section aria-labelledby="mission">
      <h2 id="mission">{all.recentMission[lang]}</h2>
      <p>
        <a href={href(missionPath(recent))} lang={untranslated(recent.name, lang)}>
          {recent.name[lang]}
        </a>{' '}
        · {whereAndWhen(recent, lang)}
      </p>
    </section>
  );
}
