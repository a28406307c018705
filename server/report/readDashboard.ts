import { inIso } from '#diagnosis/report/period.ts';
import { readTiles, type TilesContext } from '../dashboard/readTiles.ts';
import { getReliance, getWhoDidWhat } from '../dashboard/routes.ts';
import type { Reliance, Tiles, WhoDidWhat } from '../dashboard/schemas.ts';
import { askerFor } from '../http/ask.ts';
import { given } from '../http/given.ts';
import type { Principal } from '../http/principal.ts';
import type { WorthALookContext } from '../worthALook/readWorthALook.ts';
import { listWorthALook } from '../worthALook/routes.ts';
import type { WorthALook } from '../worthALook/schemas.ts';
import type { ReportRequest } from './reportQuery.ts';

const MAX_ENTRIES = 100;

/** The four parts, as their operations answer. */
export interface Dashboard {
  readonly reliance: Reliance;
  readonly worthALook: WorthALook | null;
  readonly whoDidWhat: WhoDidWhat;
  readonly tiles: Tiles | null;
}

type Request = Pick<ReportRequest, 'period' | 'channel' | 'organization' | 'timeZone'> & { readonly isExport: boolean };

/** Reads all that the dashboard's page shows. */
export async function readDashboard(
  context: WorthALookContext & TilesContext,
  principal: Principal,
  { period, channel, organization, timeZone, isExport }: Request,
): Promise<Dashboard> {
  const ask = askerFor(principal, context);
  const scope = { ...inIso(period), ...given({ channel }) };
  // Entries and questions name other parties, and belong to no organisation, so the report of one organisation has neither.
  const isWhole = organization === undefined;
  const hasTiles = isWhole && context.contents.isAllowed;
  return {
    reliance: await ask(getReliance, scope),
    worthALook: isWhole ? await ask(listWorthALook, { ...scope, limit: MAX_ENTRIES }) : null,
    whoDidWhat: ofOrganization(await ask(getWhoDidWhat, scope), organization),
    tiles: hasTiles ? await readTiles(context, principal, { ...scope, timeZone, isExport }) : null,
  };
}

const ofOrganization = (all: WhoDidWhat, organization: string | undefined): WhoDidWhat =>
  organization === undefined
    ? all
    : {
        ...all,
        organizations: all.organizations.filter(({ msp }) => msp === organization),
        flows: all.flows.filter(({ from, to }) => from === organization || to === organization),
      };
