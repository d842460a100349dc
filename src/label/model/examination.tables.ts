import type { RequestReason, RequestState, Resolution, TurnKind } from '#intake/public.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type {
  FinalReport,
  SiteVisitState,
  TeamReply,
  VisitNotes,
  VisitPlan,
  VisitReport,
} from './site-visit.rules.ts';

interface Signed {
  at: Date;
  person_id: string;
  mandate_id: string;
}

/** The tables of migration 0121, which says what each column holds. Days are YYYY-MM-DD. */
export type InstructionTables = {
  'label.contact': Signed & { id: string; candidature_id: string; contact_id: string; ended_at: Date | null };
  'label.request': Signed & {
    id: string;
    candidature_id: string;
    number: number;
    reason: RequestReason;
    item: string | null;
    about: string | null;
    clock: 'continue' | 'reset' | null;
    state: RequestState;
    due: string | null;
    resolution: Resolution | null;
    resolved_at: Date | null;
  };
  'label.request_turn': Signed & {
    id: string;
    request_id: string;
    number: number;
    kind: TurnKind;
    said: string;
    version: number | null;
    due: string | null;
  };
};

/** The tables of migration 0122, which says what each column holds. Days are YYYY-MM-DD. */
export type VisitTables = {
  'label.site_visit': Signed & { id: string; candidature_id: string; number: number; state: SiteVisitState };
  'label.site_visit_plan': Signed & {
    visit_id: string;
    version: number;
    starts_at: Date;
    content: Jsonb<VisitPlan>;
  };
  'label.site_visit_names': { visit_id: string; names: string };
  'label.site_visit_notes': Signed & { visit_id: string; version: number; content: Jsonb<VisitNotes> };
  'label.site_visit_photo': {
    piece_id: string;
    visit_id: string;
    taken_on: string;
    caption_fr: string | null;
    caption_en: string | null;
  };
  'label.site_visit_report': Signed & {
    visit_id: string;
    stage: 'draft' | 'final';
    content: Jsonb<VisitReport | FinalReport>;
    sha256: string;
    reply_until: string | null;
  };
  'label.site_visit_reply': Signed & { visit_id: string; content: Jsonb<TeamReply> };
};
