import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { shortlistWords } from '../shortlist-links/messages.ts';
import { visitorGuidePath } from '../shortlist-links/rules.ts';
import { followWords } from './messages.ts';
import { feedPath, followPath } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly filters: ActorFilters;
}

/** Beside the directory's results. */
export function FollowLinks({ visit, filters }: Props): VNode {
  return (
    <p class="follow-links no-print">
      {visit.site.mail === 'none' ? (
        <a href={visit.href(addressOf(feedPath, { filters }))} rel="nofollow" data-turbo="false">
          {followWords.feed[visit.lang]}
        </a>
      ) : (
        <a href={visit.href(addressOf(followPath, { filters }))} rel="nofollow">
          {followWords.title[visit.lang]}
        </a>
      )}
      <a href={visit.href(visitorGuidePath)}>{shortlistWords.guide[visit.lang]}</a>
    </p>
  );
}

/** `said` comes from `describeSearch`. */
export function SearchLine({ visit, filters, said }: Props & { readonly said: string }): VNode {
  const { lang } = visit;
  return (
    <p class="followed-search">
      <strong>{followWords.search[lang]}</strong>{' '}
      <a href={visit.href(addressOf('/acteurs', { filters }))}>{said || followWords.wholeDirectory[lang]}</a>
    </p>
  );
}
