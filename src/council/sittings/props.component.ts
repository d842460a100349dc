import type { Visit } from '#kit/http/visit.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';

export interface SittingProps {
  readonly visit: Visit;
  readonly sitting: SittingNow;
}

export interface ItemProps extends SittingProps {
  readonly item: ItemNow;
}
