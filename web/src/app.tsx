import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { ConfigProvider, Skeleton, theme } from 'antd';
import english from 'antd/locale/en_GB';
import chinese from 'antd/locale/zh_CN';
import { type ComponentType, useLayoutEffect, useSyncExternalStore } from 'react';
import { BrowserRouter, Link, Route, Routes, useLocation } from 'react-router';
import { ComparedRangePicker } from './fleet/comparedRangePicker.tsx';
import { WallBar } from './fleet/wall/wallBar.tsx';
import type { ApiError } from './shared/api/client.ts';
import type { Session } from './shared/api/types.ts';
import { trackQueries } from './shared/busy/pendingWork.ts';
import { Crash } from './shared/frame/crash.tsx';
import { frameTexts } from './shared/frame/texts.ts';
import { ComparisonBar, TopBar } from './shared/frame/topBar.tsx';
import { useDashboardAsHome } from './shared/frame/useHome.ts';
import { HistoryNotice } from './shared/frame/historyNotice.tsx';
import { LagNotice } from './shared/frame/lagNotice.tsx';
import { TroubleNotice } from './shared/frame/troubleNotice.tsx';
import { currentLanguage } from './shared/i18n/i18n.ts';
import { LiveUpdates } from './shared/live/liveUpdates.tsx';
import { withBasePath } from './shared/model/basePath.ts';
import { searchPath } from './shared/model/paths.ts';
import { useTimeZone } from './shared/model/timeZone.ts';
import { isComparisonShown, networkAddress, shownPlace, watchPlace } from './shared/fleet/networkAddress.ts';
import { PrintedNetwork } from './shared/fleet/printedNetwork.tsx';
import { loadedLater } from './shared/parts/loadedLater.tsx';
import { Notice } from './shared/parts/states.tsx';
import { KeepChoice, WithKeptChoice } from './shared/range/keptChoice.tsx';
import { OpenNotice } from './shared/session/openNotice.tsx';
import { SessionGate } from './shared/session/sessionGate.tsx';
import { PALETTES, useDark } from './shared/theme.ts';
import { MergedPage } from './shared/frame/mergedPage.tsx';
import { withToken } from './shared/model/query.ts';
import { readChoice, searchWith } from './shared/range/rangeAddress.ts';
import { ToTables } from './shared/parts/toTables.tsx';
import { Redirect } from './shared/parts/redirect.tsx';

/** Most pages are loaded when they are opened. */
const page = <Props extends object>(load: () => Promise<ComponentType<Props>>) =>
  loadedLater(load, <Skeleton active className="panel pad" paragraph={{ rows: 8 }} />);

const TracePage = page(async () => (await import('./trace/tracePage.tsx')).TracePage);
const NetworksPage = page(async () => (await import('./fleet/networksPage.tsx')).NetworksPage);
const OverviewPage = page(async () => (await import('./overview/overviewPage.tsx')).OverviewPage);
const SearchPage = page(async () => (await import('./search/searchPage.tsx')).SearchPage);
const CasePage = page(async () => (await import('./search/cases/casePage.tsx')).CasePage);
const NetworkPage = page(async () => (await import('./callGraph/networkPage.tsx')).NetworkPage);
const ComparePage = page(async () => (await import('./compare/comparePage.tsx')).ComparePage);
const LatencyPage = page(async () => (await import('./differences/latencyPage.tsx')).LatencyPage);
const LifeCyclePage = page(async () => (await import('./lifeCycle/lifeCyclePage.tsx')).LifeCyclePage);
const TablesPage = page(async () => (await import('./tables/tablesPage.tsx')).TablesPage);
const KeysPage = page(async () => (await import('./keys/keysPage.tsx')).KeysPage);
const KeyPage = page(async () => (await import('./keys/keyPage.tsx')).KeyPage);
const KeyReportPage = page(async () => (await import('./keys/keyReportPage.tsx')).KeyReportPage);
const AssetListPage = page(async () => (await import('./assets/assetListPage.tsx')).AssetListPage);
const AssetPage = page(async () => (await import('./assets/assetPage.tsx')).AssetPage);
const StatementPage = page(async () => (await import('./assets/statementPage.tsx')).StatementPage);
const FlowPage = page(async () => (await import('./assets/flowPage.tsx')).FlowPage);
const ProvenancePage = page(async () => (await import('./provenance/provenancePage.tsx')).ProvenancePage);
const ConflictsPage = page(async () => (await import('./advice/conflictsPage.tsx')).ConflictsPage);
const AdvicePage = page(async () => (await import('./advice/advicePage.tsx')).AdvicePage);
const TraceFilePage = page(async () => (await import('./trace/file/traceFilePage.tsx')).TraceFilePage);
const ReportPage = page(async () => (await import('./trace/report/reportPage.tsx')).ReportPage);
const PeriodReportPage = page(async () => (await import('./reports/reportPage.tsx')).ReportPage);
const DashboardPage = page(async () => (await import('./dashboard/dashboardPage.tsx')).DashboardPage);
const NodesPage = page(async () => (await import('./nodes/nodesPage.tsx')).NodesPage);
const SourcesPage = page(async () => (await import('./sources/sourcesPage.tsx')).SourcesPage);
const SettingsPage = page(async () => (await import('./settings/settingsPage.tsx')).SettingsPage);
const NodePage = page(async () => (await import('./nodes/nodePage.tsx')).NodePage);
const OrganizationsPage = page(async () => (await import('./organizations/organizationsPage.tsx')).OrganizationsPage);
const OrganizationPage = page(async () => (await import('./organizations/organizationPage.tsx')).OrganizationPage);
const IdentityPage = page(async () => (await import('./identities/identityPage.tsx')).IdentityPage);
const FormerUnusual = page(async () => (await import('./shared/behaviour/formerUnusual.tsx')).FormerUnusual);
const CertificatesPage = page(async () => (await import('./identities/certificatesPage.tsx')).CertificatesPage);
const IncidentPage = page(async () => (await import('./incidents/incidentPage.tsx')).IncidentPage);
const IncidentReportPage = page(async () => (await import('./incidents/incidentReportPage.tsx')).IncidentReportPage);
const RulesPage = page(async () => (await import('./rules/rulesPage.tsx')).RulesPage);
const ChangesPage = page(async () => (await import('./changes/changesPage.tsx')).ChangesPage);
const NodeChanges = page(async () => (await import('./changes/nodeChanges.tsx')).NodeChanges);
const AuditPage = page(async () => (await import('./audit/auditPage.tsx')).AuditPage);
const AllBlocksPage = page(async () => (await import('./blocks/blocksPage.tsx')).AllBlocksPage);
const BlocksPage = page(async () => (await import('./blocks/blocksPage.tsx')).BlocksPage);
const BlockPage = page(async () => (await import('./blocks/blockPage.tsx')).BlockPage);
const ChannelList = loadedLater(async () => (await import('./channels/channelList.tsx')).ChannelList);
const ChannelChoice = loadedLater(async () => (await import('./advice/analysisPage.tsx')).ChannelChoice);
const ChannelPage = page(async () => (await import('./channels/channelPage.tsx')).ChannelPage);
const SignInPage = loadedLater(async () => (await import('./signIn/signInPage.tsx')).SignInPage);
const SignedInPage = page(async () => (await import('./signIn/signedInPage.tsx')).SignedInPage);
const OwnAccountPage = page(async () => (await import('./accounts/ownAccountPage.tsx')).OwnAccountPage);
const AccountsPage = page(async () => (await import('./accounts/accountsPage.tsx')).AccountsPage);
const AuditTrailPage = page(async () => (await import('./auditTrail/auditTrailPage.tsx')).AuditTrailPage);
const RunbookPage = page(async () => (await import('./alerts/runbookPage.tsx')).RunbookPage);
const InboxPage = page(async () => (await import('./inbox/inboxPage.tsx')).InboxPage);
const SilenceList = loadedLater(async () => (await import('./silences/silenceList.tsx')).SilenceList);
const AlertSources = loadedLater(async () => (await import('./alerts/alertSources.tsx')).AlertSources);

const inbox = (
  <InboxPage>
    <SilenceList />
    <AlertSources />
  </InboxPage>
);
const performancePage = (
  <MergedPage
    name="performance"
    parts={{ latency: <LatencyPage />, conflicts: <ConflictsPage />, advice: <AdvicePage /> }}
  >
    <ChannelChoice />
  </MergedPage>
);
const changesPage = (
  <MergedPage name="changes" parts={{ ruleChanges: <ChangesPage />, nodeChanges: <NodeChanges /> }} />
);
const channelsPage = (at?: string) => (
  <MergedPage name="channels" at={at} parts={{ blocks: <BlocksPage />, configuration: <ChannelPage /> }}>
    <ChannelList />
  </MergedPage>
);
const membersPage = (at?: string) => (
  <MergedPage
    name="members"
    at={at}
    parts={{
      organizations: <OrganizationsPage />,
      nodes: <NodesPage />,
      certificates: <CertificatesPage />,
      register: <AuditPage />,
    }}
  />
);

const clients = new Map<string, QueryClient>();

/** Each network has its own query client, so that its data never appears on the pages of another network. */
function queriesOf(place: string): QueryClient {
  const known = clients.get(place);
  if (known !== undefined) {
    return known;
  }
  const made = new QueryClient({
    defaultOptions: {
      queries: {
        staleTime: 10_000,
        refetchOnWindowFocus: false,
        // Requests that the server rejected are not retried, because it would reject them again.
        retry: (count, error) => count < 2 && ((error as ApiError).status === 0 || (error as ApiError).status >= 500),
        retryDelay: 600,
      },
    },
  });
  clients.set(place, trackQueries(made));
  return made;
}

export function App() {
  const dark = useDark();
  const palette = PALETTES[dark ? 'dark' : 'light'];
  return (
    <ConfigProvider
      button={{ autoInsertSpace: false }}
      locale={currentLanguage() === 'zh' ? chinese : english}
      theme={{
        algorithm: dark ? theme.darkAlgorithm : theme.defaultAlgorithm,
        token: {
          // This colour is darker than links in dark mode, because it is the background of white text.
          colorPrimary: dark ? '#3d72dc' : palette.accent,
          colorBgContainer: palette.panel,
          colorText: palette.text,
          colorTextDescription: palette.muted,
          colorTextPlaceholder: palette.muted,
          borderRadius: 6,
          fontFamily: 'var(--font)',
          motion: false,
        },
        components: {
          Button: { defaultHoverColor: palette.accent, defaultHoverBorderColor: palette.accent },
          Tabs: { itemSelectedColor: palette.accent, inkBarColor: palette.accent },
          Slider: {
            railBg: palette.grid,
            railHoverBg: palette.line,
            trackBg: palette.accent,
            trackHoverBg: palette.accent,
            handleColor: palette.accent,
            handleActiveColor: palette.accent,
          },
        },
      }}
    >
      <SessionGate signIn={signInPage}>
        <ShownNetwork />
      </SessionGate>
    </ConfigProvider>
  );
}

const signInPage = (session: Session, hasEnded: boolean) => (
  <Crash>
    <SignInPage session={session} hasEnded={hasEnded} />
  </Crash>
);

function ShownNetwork() {
  const place = useSyncExternalStore(watchPlace, shownPlace);
  const client = queriesOf(place);
  // Cancel running requests, because they would otherwise be retried at the address of the next network.
  useLayoutEffect(() => () => void client.cancelQueries(), [client]);
  return (
    <QueryClientProvider client={client}>
      <BrowserRouter key={place} basename={withBasePath(networkAddress())}>
        {isComparisonShown() ? <Comparison /> : <NetworkPages />}
      </BrowserRouter>
    </QueryClientProvider>
  );
}

function Comparison() {
  const zone = useTimeZone();
  return (
    <>
      <SkipLink />
      <ComparisonBar timePicker={<ComparedRangePicker />} />
      <OpenNotice />
      <main id="content" key={`${currentLanguage()} ${zone}`}>
        <Crash>
          <NetworksPage />
        </Crash>
      </main>
    </>
  );
}

/** All pages of one network. */
function NetworkPages() {
  const text = frameTexts.useText();
  const { pathname, search } = useLocation();
  const zone = useTimeZone();
  const isWall = pathname === '/' && new URLSearchParams(search).get('wall') === '1';
  return (
    <KeepChoice>
      {!isWall && <SkipLink />}
      <LiveUpdates />
      {isWall ? <WallBar /> : <TopBar />}
      <OpenNotice />
      {/* The key remounts the page when the language or time zone changes, so that all texts are formatted again. */}
      <main id="content" key={`${currentLanguage()} ${zone}`} className={isWall ? 'wall-main' : undefined}>
        <PrintedNetwork />
        <TroubleNotice />
        <LagNotice />
        <HistoryNotice />
        <Crash>
          <WithKeptChoice>
            <Routes>
              <Route path="/" element={<Home />} />
              <Route path="/incidents" element={inbox} />
              <Route path="/incidents/:id" element={<IncidentPage />} />
              <Route path="/checks" element={inbox} />
              <Route path="/transactions" element={<SearchPage />} />
              <Route path="/case" element={<CasePage />} />
              <Route path="/trace/:txId" element={<TracePage />} />
              <Route path="/trace/:channel/:txId" element={<TracePage />} />
              <Route path="/trace-file" element={<TraceFilePage />} />
              <Route path="/report/:channel/:txId" element={<ReportPage />} />
              <Route path="/dashboard" element={<DashboardPage />} />
              <Route path="/reports/period" element={<PeriodReportPage />} />
              <Route path="/reports/organizations/:msp" element={<PeriodReportPage />} />
              <Route path="/reports/incidents/:id" element={<IncidentReportPage />} />
              <Route path="/compare" element={<ComparePage />} />
              <Route path="/latency" element={performancePage} />
              <Route path="/state" element={<State />} />
              <Route path="/tables" element={<TablesPage />} />
              <Route path="/events" element={<ToTables path="/events" />} />
              <Route path="/keys" element={<KeysPage />} />
              <Route path="/keys/:channel/:namespace" element={<KeyPage />} />
              <Route path="/reports/keys/:channel/:namespace" element={<KeyReportPage />} />
              <Route path="/assets" element={<AssetListPage />} />
              <Route path="/assets/:channel/:chaincode" element={<AssetPage />} />
              <Route path="/assets/:channel/:chaincode/statement" element={<StatementPage />} />
              <Route path="/assets/:channel/:chaincode/flow" element={<FlowPage />} />
              <Route path="/provenance/:channel/:txId" element={<ProvenancePage />} />
              <Route path="/conflicts" element={<ToPerformance part="conflicts" />} />
              <Route path="/advice" element={<ToPerformance part="advice" />} />
              <Route path="/network" element={<NetworkPage />} />
              <Route path="/nodes" element={membersPage('nodes')} />
              <Route path="/nodes/:msp/:name" element={<NodePage />} />
              <Route path="/blocks" element={<AllBlocksPage />} />
              <Route path="/blocks/:channel" element={channelsPage()} />
              <Route path="/blocks/:channel/:number" element={<BlockPage />} />
              <Route path="/organizations" element={membersPage()} />
              <Route path="/organizations/:msp" element={<OrganizationPage />} />
              <Route path="/identities/:msp/:name" element={<IdentityPage />} />
              <Route path="/unusual" element={<FormerUnusual />} />
              <Route path="/settings" element={<SettingsPage />} />
              <Route path="/sources" element={<SourcesPage />} />
              <Route path="/certificates" element={membersPage('certificates')} />
              <Route path="/changes" element={changesPage} />
              <Route path="/audit" element={membersPage('register')} />
              <Route path="/channels" element={<AllBlocksPage />} />
              <Route path="/channels/:channel" element={channelsPage('configuration')} />
              <Route path="/findings" element={inbox} />
              <Route path="/rules" element={<RulesPage />} />
              <Route path="/follow-up" element={inbox} />
              <Route path="/alerts" element={inbox} />
              <Route path="/runbooks/:name" element={<RunbookPage />} />
              <Route path="/sign-in" element={<SignedInPage />} />
              <Route path="/account" element={<OwnAccountPage />} />
              <Route path="/accounts" element={<AccountsPage />} />
              <Route path="/audit-trail" element={<AuditTrailPage />} />
              <Route
                path="*"
                element={
                  <Notice symbol="∅" title={text('pageNotFound')}>
                    <Link to={searchPath()}>{text('searchTransaction')}</Link>
                  </Notice>
                }
              />
            </Routes>
          </WithKeptChoice>
        </Crash>
      </main>
    </KeepChoice>
  );
}

function SkipLink() {
  const text = frameTexts.useText();
  return (
    <a className="skip" href="#content">
      {text('skip')}
    </a>
  );
}

/** The Performance page takes its time range and its channel from a search text. */
function ToPerformance({ part }: { readonly part: string }) {
  const params = new URLSearchParams(useLocation().search);
  const q = searchWith(withToken('', 'channel', params.get('channel')), readChoice(params));
  const tz = params.get('tz');
  return <Redirect to={`/latency?${new URLSearchParams({ q, ...(tz && { tz }) })}#${part}`} />;
}

/** Of the views at this address, only the life cycle is not a question about tables. */
function State() {
  const view = new URLSearchParams(useLocation().search).get('view');
  return view === 'life-cycle' ? <LifeCyclePage /> : <ToTables path="/state" />;
}

/** Links from earlier releases expect the search page at this address. */
function Home() {
  const { search, key } = useLocation();
  const [isDashboard] = useDashboardAsHome();
  // Only the bare address with which the browser opens FTL leads to the chosen home, so FTL's own links still reach the overview.
  if (isDashboard && key === 'default' && search === '') {
    return <Redirect to="/dashboard" />;
  }
  const params = new URLSearchParams(search);
  const isSearch = ['q', 'sort', 'order', 'live'].some((name) => params.has(name));
  return isSearch ? <Redirect to={searchPath() + search} /> : <OverviewPage />;
}
