import type { Standing } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Defaulted } from '#kit/db/defaulted.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { Source } from '#kit/fields/source-field.ts';
import type { PlaceAbroad } from '#label/public.ts';
import type { FunnelStage, HubAct, MissionMeasure, Presentation, Unit } from './model.rules.ts';

type Ordered = { seq: Defaulted<bigint> };
type Sourced = { as_of: string; source: Jsonb<Source> };

export type OutreachTables = {
  'outreach.hub_act': Ordered & Omit<HubAct, 'source'> & { source: Jsonb<Source> };
  'outreach.hub_count': Sourced & { what: Jsonb<Said>; value: number };
  'outreach.competition': { slug: string; name: Jsonb<Said>; standing: Standing; call_id: string | null };
  'outreach.stage_count': Ordered & {
    id: string;
    competition: string;
    stage: FunnelStage;
    unit: Unit;
    value: number;
    as_of: string;
    source: Jsonb<Source>;
    replaces: string | null;
  };
  'outreach.mission': { slug: string; standing: Standing; owner_id: string | null };
  'outreach.mission_plan': Ordered &
    PlaceAbroad & {
      mission: string;
      name: Jsonb<Said>;
      starts_on: string;
      ends_on: string;
      award_id: string | null;
      intro: Presentation['intro'];
      picture: Presentation['picture'];
      stands: Presentation['stands'];
    };
  'outreach.delegate_turn': { mission: string; actor: string; turn: number };
  'outreach.company_turn': {
    mission: string;
    siren: string;
    turn: number;
    name: string;
    team_id: string | null;
  };
  'outreach.mission_result': Ordered &
    Sourced & {
      mission: string;
      measure: MissionMeasure;
      value: bigint;
      answered: number | null;
      delegates: number | null;
    };
};
