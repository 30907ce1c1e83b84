/**
 * A transport on gRPC.
 *
 * <p>May use gRPC and the stable types of Synod.
 */
package com.example.grpc;
