import { BaseEdge, type BaseEdgeStyleProps, ExtensionCategory, type Point, Rect, register } from '@antv/g6';
import { Graphin } from '@antv/graphin';

interface RouteStyle extends BaseEdgeStyleProps {
  routeStart: Point;
  routeControl1: Point;
  routeControl2: Point;
  routeEnd: Point;
}

/** An edge along the computed route, instead of the graph library's own routing. */
class RouteEdge extends BaseEdge {
  protected override getKeyPath(attributes: Required<BaseEdgeStyleProps>): ReturnType<BaseEdge['getKeyPath']> {
    const { routeStart, routeControl1, routeControl2, routeEnd } = attributes as unknown as RouteStyle;
    return [
      ['M', routeStart[0], routeStart[1]],
      ['C', routeControl1[0], routeControl1[1], routeControl2[0], routeControl2[1], routeEnd[0], routeEnd[1]],
    ];
  }
}
register(ExtensionCategory.EDGE, 'ftl-route', RouteEdge);

/** The style of an element that the page has laid out itself. */
interface LaidOut {
  /** Styles of texts and rectangles. */
  readonly shapes: readonly object[];
  readonly opacity: number;
  /** An edge's line, as an SVG path. */
  readonly route: ReturnType<BaseEdge['getKeyPath']>;
}

/** Draws an element's shapes, and removes those that are left from its previous drawing. */
function drawShapes(element: ShapesNode | ShapesEdge, attributes: object): void {
  const { shapes, opacity } = attributes as LaidOut;
  for (let index = 0; index < shapes.length || element.getShape(`shape-${index}`) !== undefined; index++) {
    const shape = shapes[index];
    const kind = shape !== undefined && 'text' in shape ? 'text' : 'rect';
    // A shape that replaces one of another kind is added last, so the order has to be explicit.
    element['upsert'](`shape-${index}`, kind, shape !== undefined && { ...shape, opacity, zIndex: index }, element);
  }
}

class ShapesNode extends Rect {
  override render(attributes = this.parsedAttributes): void {
    super.render(attributes, this);
    drawShapes(this, attributes);
  }
}
register(ExtensionCategory.NODE, 'ftl-shapes', ShapesNode);

class ShapesEdge extends BaseEdge {
  protected override getKeyPath(attributes: object): LaidOut['route'] {
    return (attributes as LaidOut).route;
  }

  override render(attributes = this.parsedAttributes): void {
    super.render(attributes, this);
    drawShapes(this, attributes);
  }
}
register(ExtensionCategory.EDGE, 'ftl-shapes', ShapesEdge);

/** The graph library with the elements that it lacks. It is two thirds of the page's code. */
export { Graphin };
