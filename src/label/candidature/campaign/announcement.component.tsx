// The public page of an announced candidature. The team's preview is the same markup.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { slugKey } from '#kit/base/slug-of.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { FictitiousKey, listedName } from '#kit/ui/fictitious-name.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { Logo } from '#register/parts.tsx';
import { fileId } from '../../model/rich-answer.rules.ts';
import { sourceLine } from '../../model/rich-answer-text.rules.ts';
import { BlockContent } from '../dossier/embeds/block.component.tsx';
import { isCountedMinimum, kindOf, proposedCount } from '../dossier/figures/counts.rules.ts';
import { exportedFigure, FigureSource } from '../dossier/figures/figure.component.tsx';
import { deadlineText } from '../letters/deadline/messages.ts';
import { letterWords } from '../letters/messages.ts';
import { langOf, textIn } from '../letters/model/rules.ts';
import { offerWords } from '../letters/offers/messages.ts';
import { PersonalCount } from '../letters/offers/personal.component.tsx';
import { personalWords } from '../letters/offers/personal.messages.ts';
import { announcementPath } from '../letters/paths.rules.ts';
import { planBlockWords } from '../plan/block-words.rules.ts';
import { PlanView } from '../plan/view.component.tsx';
import { campaignWords } from './messages.ts';
import type { ShownPage } from './queries.ts';
import { offersPersonalSupport, personalSupportPath, publicPath, supportPath } from './rules.ts';

const championsMax = 9;
const heroLogosMax = 5;
/** In the order of the talk. */
const planBlocks = ['targets', 'timeline', 'actions', 'team', 'board', 'place', 'funders'] as const;

interface Props {
  readonly visit: Visit;
  readonly shown: ShownPage;
  readonly isPreview?: boolean;
  /** While it holds the label: the decision that gave it. */
  readonly grant?: VNode | false | undefined;
  /** The plan's last published review. */
  readonly review?: VNode | null | undefined;
}

export function AnnouncementPage(props: Props): VNode {
  const { visit, shown } = props;
  const w = inLang(campaignWords, visit.lang);
  const { why } = shown.content;
  const map = shown.blocks.find(({ id }) => id === 'map');
  return (
    <div class="campaign">
      <Hero {...props} />
      <Figures {...props} />
      {props.review}
      <section class="campaign-why" aria-labelledby="pourquoi">
        <h2 id="pourquoi">{w.why}</h2>
        <div>
          <TypedText text={textIn(why, visit.lang)} lang={langOf(why, visit.lang)} />
        </div>
      </section>
      <Champions {...props} />
      {map && (
        <section aria-labelledby="carte">
          <h2 id="carte">{w.map}</h2>
          <BlockContent visit={visit} block={map} images="" />
        </section>
      )}
      {shown.plan && (
        <section aria-labelledby="projet">
          <h2 id="projet">{planBlockWords.plan[visit.lang]}</h2>
          <PlanView
            plan={shown.plan}
            lang={visit.lang}
            names={planBlocks}
            images={visit.href(`${folderOf(props)}/image.jpg?plan=`)}
          />
        </section>
      )}
      <Supporters {...props} />
      <section class="campaign-join no-print" aria-labelledby="rejoindre">
        <div>
          <h2 id="rejoindre">{shown.isOpen ? w.join : w.share}</h2>
          {shown.isOpen && (
            <p>
              {deadlineText(shown.deadline, visit.lang)} {w.joinText}
            </p>
          )}
          <SupportButton {...props} />
          {shown.isOpen && !props.isPreview && offersPersonalSupport(shown.content, visit.site.mail) && (
            <p>
              <a href={visit.href(personalSupportPath(shown.slug))}>{personalWords.title[visit.lang]}</a>
            </p>
          )}
        </div>
        <CopyLink lang={visit.lang} address={visit.site.publicUrl + visit.href(publicPath(shown.slug))} />
      </section>
    </div>
  );
}

function folderOf({ shown: { slug }, isPreview }: Props): string {
  return isPreview ? announcementPath(slug) : publicPath(slug);
}

function SupportButton({ visit, shown, isPreview }: Props): VNode | null {
  if (!shown.isOpen) return null;
  // On a working page, the dark button is the team's own.
  const kind = visit.site.menu && 'secondary';
  const label = offerWords.support[visit.lang];
  if (isPreview)
    return (
      <span class="button" data-kind={kind}>
        {label}
      </span>
    );
  return (
    <a class="button" data-kind={kind} href={visit.href(supportPath(shown.slug))}>
      {label}
    </a>
  );
}

function Hero(props: Props): VNode {
  const {
    visit: { lang, href },
    shown: { content, supporters, supporterCount, personalCount },
    isPreview,
  } = props;
  const w = inLang(campaignWords, lang);
  const { picture, pitch, hashtag } = content;
  const Title = isPreview ? 'h2' : 'h1';
  const folder = folderOf(props);
  const logos = supporters.toSorted((a, b) => Number(!a.logo) - Number(!b.logo)).slice(0, heroLogosMax);
  return (
    <header class="campaign-hero">
      <div>
        <p class="campaign-kicker">{w.kicker(content.call[lang])}</p>
        <Title>{content.title[lang]}</Title>
        {props.grant && (
          <p class="campaign-hashtag" data-labelled>
            {w.labelled}
          </p>
        )}
        {props.grant}
        {hashtag && <p class={props.grant ? undefined : 'campaign-hashtag'}>#{hashtag}</p>}
        <p class="campaign-pitch" lang={langOf(pitch, lang)}>
          {textIn(pitch, lang)}
        </p>
        <div class="campaign-actions">
          <SupportButton {...props} />
          {supporterCount > 0 && (
            <a class="campaign-count" href="#soutiens">
              {logos.map(({ name, logo }) => (
                <Logo key={name} name={name} logo={logo} />
              ))}
              <strong>{w.supporterCount(supporterCount)}</strong>
            </a>
          )}
          {personalCount > 0 && (
            <a class="campaign-count" href="#soutiens">
              <strong>{personalWords.count[lang](personalCount)}</strong>
            </a>
          )}
        </div>
        <p>{w.carrier(content.carrier)}</p>
      </div>
      {picture && (
        <figure>
          <img
            src={href(`${folder}/image.jpg?v=${fileId(picture)}`)}
            alt={picture.alt[lang]}
            width={picture.width}
            height={picture.height}
          />
          {picture.credit && <figcaption>{picture.credit}</figcaption>}
        </figure>
      )}
    </header>
  );
}

function Figures({ visit, shown: { blocks, content } }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(campaignWords, lang);
  const counted = blocks.find(({ id }) => id === 'figures');
  const chosen = content.figures.map(({ name, figure }) => ({
    label: name[lang],
    text: exportedFigure({ ...figure, isMinimum: isCountedMinimum(figure) }, lang),
    note: `${figure.perimeter[lang]}, ${formatPartialDate(figure.asOf, lang)}`,
  }));
  // The dossier's figure is the one that the council and the jury read.
  const given = content.figures.map(
    ({ key, name, figure }) => kindOf(figure) ?? proposedCount(slugKey(name.fr)) ?? proposedCount(key),
  );
  const others = counted?.[lang].items.filter(({ counts }) => !counts || !given.includes(counts)) ?? [];
  const items = [...chosen, ...others];
  if (items.length === 0) return null;
  return (
    <section aria-label={w.figures}>
      <FigureRow label={w.figures} figures={items.map(({ text, ...item }) => ({ ...item, value: text }))} />
      <details class="answer-note">
        <summary>{w.sources}</summary>
        {content.figures.map(({ key, name, definition, figure }) => (
          <p key={key}>
            <b>{name[lang]}.</b> {definition[lang]} <FigureSource visit={visit} figure={figure} />
          </p>
        ))}
        {counted && <TypedText text={`${counted[lang].definition}\n\n${sourceLine(counted, lang)}`} />}
      </details>
    </section>
  );
}

function Champions({ visit: { lang, href }, shown }: Props): VNode | null {
  const block = shown.blocks.find(({ id }) => id === 'champions');
  if (!block) return null;
  return (
    <section aria-labelledby="champions">
      <h2 id="champions">{campaignWords.champions[lang]}</h2>
      <ul class="campaign-champions">
        {block[lang].items.slice(0, championsMax).map(({ label, text, note }, rank) => (
          <li key={label}>
            <Logo name={label} logo={block.logos?.[rank]} size="medium" />
            <p>
              <strong>{listedName(label)}</strong> <small>{text}</small> <span>{note}</span>
            </p>
          </li>
        ))}
      </ul>
      <FictitiousKey names={block[lang].items.map(({ label }) => label)} lang={lang} />
      <p>
        <a href={href(shown.championsPath)}>{campaignWords.allChampions[lang]}</a>
      </p>
    </section>
  );
}

function Supporters({ visit: { lang, href }, shown }: Props): VNode | null {
  const { supporters, supporterCount, personalCount } = shown;
  if (supporterCount + personalCount === 0) return null;
  return (
    <section aria-labelledby="soutiens">
      <h2 id="soutiens">{campaignWords.supporters[lang]}</h2>
      {supporters.length > 0 && (
        <ul class="campaign-supporters">
          {supporters.map(({ name, path, logo }) => (
            <li key={name}>
              <Logo name={name} logo={logo} size="medium" />
              {path ? <a href={href(path)}>{listedName(name)}</a> : <span>{listedName(name)}</span>}
            </li>
          ))}
        </ul>
      )}
      <FictitiousKey names={supporters.map(({ name }) => name)} lang={lang} />
      {supporterCount > 0 && (
        <p class="answer-note">
          {letterWords.supportedBy[lang](supporterCount, supporterCount - supporters.length)}
        </p>
      )}
      <PersonalCount lang={lang} count={personalCount} />
    </section>
  );
}
