import type { Said } from '#kit/base/i18n.ts';
import { stateNames, stateTones } from '../../core/messages.ts';
import type { ShownState } from './shown-state.rules.ts';

export const shownStateNames: Readonly<Record<ShownState, Said>> = {
  ...stateNames,
  expired_in_audit: { fr: 'label expiré, bilan en cours', en: 'label expired, audit in progress' },
  expired_historical: {
    fr: 'label expiré, situation ultérieure non connue',
    en: 'label expired, later status not known',
  },
  renewal_granted: { fr: 'renouvellement accordé', en: 'renewal granted' },
};

export const shownStateTones: Readonly<Record<ShownState, (typeof stateTones)['expired']>> = {
  ...stateTones,
  expired_in_audit: 'warning',
  expired_historical: 'info',
  renewal_granted: 'success',
};
