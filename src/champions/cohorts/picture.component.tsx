import type { VNode } from 'preact';
import { addressIn } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { previewSize } from '#kit/ui/preview-image.ts';
import { type Cohort, type CohortMember, picturePath } from '../core/cohort.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly cohort: Cohort;
  readonly member: CohortMember;
}

export function pictureAddress({ visit, cohort, member }: Props): string {
  return addressIn(visit.lang, picturePath(cohort, member.slug));
}

export function ChampionPicture(props: Props): VNode {
  const { visit, cohort, member } = props;
  const alt = `${member.name}, ${cohort.title[visit.lang]}`;
  return (
    <img class="champion-picture" src={pictureAddress(props)} alt={alt} loading="lazy" {...previewSize} />
  );
}
