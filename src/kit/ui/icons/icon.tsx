// Lucide's icons (ISC). Each is imported alone, so that a build holds only those that are used.

import award from '@lucide/icons/icons/award';
import building from '@lucide/icons/icons/building-complex';
import calendar from '@lucide/icons/icons/calendar';
import chart from '@lucide/icons/icons/chart-column';
import check from '@lucide/icons/icons/check';
import down from '@lucide/icons/icons/chevron-down';
import right from '@lucide/icons/icons/chevron-right';
import up from '@lucide/icons/icons/chevron-up';
import euro from '@lucide/icons/icons/circle-euro';
import account from '@lucide/icons/icons/circle-user';
import checklist from '@lucide/icons/icons/clipboard-list';
import clock from '@lucide/icons/icons/clock';
import columns from '@lucide/icons/icons/columns-3';
import download from '@lucide/icons/icons/download';
import more from '@lucide/icons/icons/ellipsis';
import external from '@lucide/icons/icons/external-link';
import eye from '@lucide/icons/icons/eye';
import eyeOff from '@lucide/icons/icons/eye-off';
import file from '@lucide/icons/icons/file-text';
import globe from '@lucide/icons/icons/globe';
import grip from '@lucide/icons/icons/grip-vertical';
import handshake from '@lucide/icons/icons/handshake';
import home from '@lucide/icons/icons/house';
import picture from '@lucide/icons/icons/image';
import inbox from '@lucide/icons/icons/inbox';
import council from '@lucide/icons/icons/landmark';
import layout from '@lucide/icons/icons/layout-template';
import group from '@lucide/icons/icons/list-tree';
import mail from '@lucide/icons/icons/mail';
import megaphone from '@lucide/icons/icons/megaphone';
import panel from '@lucide/icons/icons/panel-right';
import edit from '@lucide/icons/icons/pencil';
import phone from '@lucide/icons/icons/phone';
import plane from '@lucide/icons/icons/plane';
import plus from '@lucide/icons/icons/plus';
import history from '@lucide/icons/icons/rotate-ccw-clock';
import search from '@lucide/icons/icons/search';
import settings from '@lucide/icons/icons/settings';
import smartphone from '@lucide/icons/icons/smartphone';
import star from '@lucide/icons/icons/star';
import trash from '@lucide/icons/icons/trash';
import trophy from '@lucide/icons/icons/trophy';
import people from '@lucide/icons/icons/users';
import vote from '@lucide/icons/icons/vote';
import wallet from '@lucide/icons/icons/wallet';
import close from '@lucide/icons/icons/x';
import { h, type VNode } from 'preact';

const icons = {
  account,
  award,
  building,
  calendar,
  chart,
  check,
  checklist,
  clock,
  close,
  columns,
  council,
  document: file,
  down,
  download,
  edit,
  euro,
  external,
  eye,
  eyeOff,
  globe,
  grip,
  group,
  handshake,
  history,
  home,
  inbox,
  layout,
  mail,
  megaphone,
  more,
  panel,
  people,
  phone,
  picture,
  plane,
  plus,
  right,
  search,
  settings,
  smartphone,
  star,
  trash,
  trophy,
  up,
  vote,
  wallet,
} as const;

export type IconName = keyof typeof icons;

/** Drawn beside a text, or in a control that has its own name. */
export function Icon({ name }: { readonly name: IconName }): VNode {
  return (
    <svg class="icon" data-icon={name} viewBox="0 0 24 24" aria-hidden="true">
      {icons[name].node.map(([tag, attributes]) => h(tag, attributes))}
    </svg>
  );
}
